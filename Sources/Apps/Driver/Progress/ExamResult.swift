import LessonContent
import Messages
import PracticeSessions
import Scoring
import TranscriptFormat

/// A submitted exam, as its transcript records it.
package struct ExamResult {
  package let path: String
  package let start: SessionStart
  let date: Int64
  package let items: [ScoredItem]
  /// For each task, the indexes of the marks (scoring criteria) that were missed. Empty for a
  /// transcript from before 0.8.0, and if the solutions were withheld.
  package let missedMarks: [[Int]]

  var curriculum: String? { start.setup["curriculum"]?.string }
  var hasPassed: Bool {
    items.percent >= start.setup["pass"]?.int ?? Int64(PracticeDefaults.examPassMark)
  }

  /// Returns the lesson steps that teach a task's missed marks. If the transcript does not list
  /// those marks, returns all of the task's steps for a score of 0, and otherwise its main step.
  func links(missedIn task: ExamTask, score: Int) -> [StudyLink] {
    guard let index = start.chosen.firstIndex(of: task.id), index < missedMarks.count else {
      return (score == 0 ? task.links.all : [task.links.main]).taught
    }
    return task.links.missing(missedMarks[index]).taught
  }
}

extension ProgressFiles {
  /// The practice exams and the assigned ones, oldest first.
  package func exams(of course: Course, _ language: Language) -> [ExamResult] {
    ([self] + assignments).flatMap { $0.attempts("exam", language, isBrief: true) }
      .sorted { ($0.date, $0.number) < ($1.date, $1.number) }.compactMap { attempt in
        guard let start = attempt.transcript.start, start.kind == .exam, attempt.isComplete,
          start.setup["solve"] != true, (start.setup["standalone"] == true) == course.isStandalone
        else { return nil }
        return ExamResult(
          path: attempt.path, start: start, date: attempt.date, items: attempt.transcript.items,
          missedMarks: attempt.transcript.lines.map(\.record.missedMarks).last { !$0.isEmpty } ?? []
        )
      }
  }
}

extension [ExamResult] {
  /// By task ID: the result of the latest attempt.
  var latest: [String: ScoredItem] { Dictionary(flatMap(\.items).map { ($0.id, $0) }) { $1 } }

  var history: ExamHistory {
    reduce(into: ExamHistory()) { history, exam in
      history.add(exam.items.map { ($0.id, $0.score >= $0.maximum) }, seed: exam.start.seed)
    }
  }
}

extension [ScoredItem] {
  /// Rounded down, as in an exam's report.
  package var percent: Int64 {
    Int64(Points(self).score * 100 / Swift.max(1, Points(self).maximum))
  }
}
