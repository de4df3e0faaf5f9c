import AppSupport
import Assignments
import Classroom
import DiskReading
import Driver
import Grades
import LessonContent
import Messages
import PracticeSessions
import Scoring
import TranscriptFormat

/// Each student's first and latest attempt at one assignment. It only reads the class's `data/`,
/// and parses a transcript again only when it changes.
@MainActor
final class ClassProgress {
  struct Student {
    let id: String
    /// The number of the latest attempt; 0 before the first.
    var number: Int = 0
    var path: String?
    /// Nil before the first attempt, or if the transcript is damaged.
    var attempt: RecordedAttempt?
    /// The first attempt with input, which shows the mistakes that a retry no longer has.
    var first: RecordedAttempt?
  }

  let factory: SessionFactory
  let work: AssignmentFile.Work
  private(set) var outline = StepOutline()
  private var cache: [String: (stamp: String, attempt: RecordedAttempt?)] = [:]
  private var weights: [String: Int] = [:]

  init(_ assignment: AssignmentFolder.Assignment) {
    factory = assignment.factory
    work = assignment.file.work
  }

  /// Returns one entry for each of `ClassGrades.learners`, in that order.
  func students(of file: AssignmentFile, in grades: ClassGrades) -> [Student] {
    let present: [Student] = grades.students.map { student in
      let files: [AttemptFile] = student.attempts(at: file)
      guard let last = files.last, last.isCurrent(for: file) else {
        return Student(id: student.learner)
      }
      var row = Student(
        id: student.learner, number: last.number, path: last.path,
        attempt: attempt(at: last.path, stamp: last.stamp))
      for earlier in files
      where !earlier.isSuperseded && row.first?.transcript.lines.isEmpty != false {
        row.first = attempt(at: earlier.path, stamp: earlier.stamp)
      }
      return row
    }
    return present + grades.learners.dropFirst(present.count).map { Student(id: $0) }
  }

  private func attempt(at path: String, stamp: String) -> RecordedAttempt? {
    if let known = cache[path], known.stamp == stamp { return known.attempt }
    // A file that is being written keeps its earlier state until the next poll.
    var attempt: RecordedAttempt? = cache[path]?.attempt
    if let text = try? Disk.transcript(at: path),
      let transcript = try? Transcript(parsing: text, isBrief: true), let start = transcript.start
    {
      attempt = RecordedAttempt(
        transcript, items: items(of: start), lessons: factory.lessons(of: transcript)
      ) {
        (start.kind == .quiz ? question($0, start) : nil)?.wording(of: $1) ?? Text($1, $1)
      }
    }
    cache[path] = (stamp, attempt)
    return attempt
  }

  /// The items of an attempt before its first input. This also collects their titles.
  private func items(of start: SessionStart) -> [ScoredItem] {
    let loaded: LoadedCourse? = try? factory.loadedCourse()
    guard start.kind != .lesson else {
      guard let lesson = try? loaded?.lesson(start.lesson) else { return [] }
      if outline.titles.isEmpty { outline.addTitles(of: lesson) }
      return lesson.steps.filter { start.provenance.steps.contains($0.id) }.map {
        ScoredItem(id: $0.id, kind: $0.kind.rawValue, maximum: $0.points * 1_000)
      }
    }
    let practice: Practice? = try? loaded?.practice(for: start.kind)
    let isExam: Bool = start.kind == .exam
    for id in start.chosen where weights[id] == nil {
      let task: ExamTask? = practice?.task(id).flatMap { try? ExamTask($0, seed: start.seed) }
      weights[id] = task?.weight ?? 1
      outline.titles[id] = isExam ? task?.title : question(id, start)?.ask.firstParagraph
    }
    return start.chosen.map {
      ScoredItem(id: $0, kind: isExam ? "task" : "question", maximum: (weights[$0] ?? 1) * 1_000)
    }
  }

  private func question(_ id: String, _ start: SessionStart) -> QuizQuestion? {
    (try? factory.loadedCourse().practice(for: .quiz))?.question(id).flatMap {
      try? QuizQuestion($0, seed: start.seed)
    }
  }
}
