import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import Messages
import PracticeSessions

/// Selects the questions of an interview.
@MainActor
package struct InterviewChoice {
  /// The default number of questions in an interactive round.
  private static let roundSize: Int = 5

  package let subjects: [String]
  package let ids: [String]
  package let all: Bool
  package let count: Int?
  package let learner: String?
  /// True to limit even named subjects to the steps that the learner has done.
  package let onlyReached: Bool

  package init(
    subjects: [String], ids: [String], all: Bool, count: Int?, learner: String?, onlyReached: Bool
  ) {
    self.subjects = subjects
    self.ids = ids
    self.all = all
    self.count = count
    self.learner = learner
    self.onlyReached = onlyReached
  }

  /// The questions, with a note if the learner's progress chose them.
  ///
  /// - Parameters:
  ///   - seed: the seed that the learner asked for.
  ///   - sessionSeed: the session's seed, or nil if the session is not interactive.
  package func questions(
    in loaded: LoadedCourse, _ memory: ReviewSchedule, seed: UInt64?,
    pacedBy sessionSeed: UInt64?,
    _ language: Language
  ) throws -> (questions: [InterviewQuestion], note: Text?) {
    let hasNoSelection: Bool = sessionSeed != nil && subjects.isEmpty && ids.isEmpty && !all
    var questions: [InterviewQuestion] = try selection(
      in: loaded, memory, shuffledBy: hasNoSelection ? sessionSeed : seed)
    var note: Text?
    if hasNoSelection || onlyReached, !questions.isEmpty {
      let reached = ReachedSteps(of: learner, in: loaded, language)
      let lessons: [String] = loaded.course.present.map(\.id).filter { id in
        questions.contains { $0.lesson == id }
      }
      let source: QuestionSource =
        onlyReached
        ? .reached(reached) : QuestionSource(reached, subjects: lessons)
      questions = source.questions(among: questions)
      note = source.note(isEmpty: questions.isEmpty)
    }
    if sessionSeed != nil { questions = round(of: questions, in: loaded.course, memory) }
    return (Array(questions.prefix(max(1, count ?? questions.count))), note)
  }

  /// Puts the questions that are due first, and keeps a short round unless the arguments ask for more.
  private func round(
    of questions: [InterviewQuestion], in course: Course, _ memory: ReviewSchedule
  ) -> [InterviewQuestion] {
    let due: Set<String> = Set(memory.due(on: ReviewFile.today))
    let ordered: [InterviewQuestion] =
      questions.filter { $0.isDue(among: due) } + questions.filter { !$0.isDue(among: due) }
    let namesQuestion: Bool = subjects.contains { name in
      questions.contains { $0.id == name } && !course.present.contains { $0.id == name }
    }
    let isShort: Bool = count == nil && !all && ids.isEmpty && !namesQuestion
    return isShort ? Array(ordered.prefix(Self.roundSize)) : ordered
  }

  /// The questions that the arguments name, in the order in which they are asked.
  private func selection(
    in loaded: LoadedCourse, _ memory: ReviewSchedule, shuffledBy seed: UInt64?
  ) throws -> [InterviewQuestion] {
    let practice = try loaded.practice(for: .interview)
    let today = ReviewFile.today
    let all = try PracticeFiles.reading { () throws(LessonProblem) in
      try practice.interviewQuestions(seed: seed, memory: memory, today: today)
    }
    if let id = ids.first(where: { id in !all.contains { $0.id == id } }) {
      throw ExitError(
        Text(
          "unknown question \(id); kubestep interview --list shows the IDs",
          "没有题目 \(id)；用 kubestep interview --list 查看题目 ID"))
    }
    var chosen = Set(ids)
    for name in subjects {
      var found = all.filter { $0.id == name }
      if found.isEmpty { found = all.filter { $0.topics.contains(name) } }
      let lessonIDs = loaded.course.present.map(\.id)
      if found.isEmpty || lessonIDs.contains(name) {
        guard let lesson = loaded.course.find(name) else {
          throw ExitError(
            unknown: Text("lesson, question or topic", "课程、题目或主题"), name, choices: lessonIDs)
        }
        found = try PracticeFiles.reading { () throws(LessonProblem) in
          try practice.about(lesson.id, of: all)
        }
      }
      chosen.formUnion(found.map(\.id))
    }
    return all.filter { chosen.isEmpty || chosen.contains($0.id) }
  }
}
