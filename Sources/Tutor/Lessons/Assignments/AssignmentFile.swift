import Console
import Tree

/// What a teacher assigns: a lesson, a quiz or an exam, with a pass mark and a deadline.
package struct AssignmentFile: Sendable {
  package enum Work: Hashable, Sendable {
    case lesson(String)
    case quiz(topics: [String], count: Int)
    /// Without `minutes`, the limit follows from the number of tasks.
    case exam(topics: [String], tasks: Int, minutes: Int?)
  }

  package let id: String
  package var work: Work
  package let passMark: PassMark
  package let due: Deadline?
  /// The line of the `lesson`, `quiz` or `exam` field, for errors.
  package let workLine: Int?

  /// - Parameter localOffset: the local time zone's offset from UTC at a given time, in seconds.
  package init(parsing text: String, localOffset: (CivilTime) -> Int) throws(LessonProblem) {
    let root = try DataFile("", text: text.withUnixLineEndings, allowsDates: true).root
      .only("format", "id", "lesson", "quiz", "exam", "pass", "due")
    try root.checkFormat()
    id = try root.required("id").word().trimmed
    guard (1...100).contains(id.count) else {
      throw try root.required("id").problem("expected 1 to 100 characters")
    }
    let modes = ["lesson", "quiz", "exam"].filter { root[$0] != nil }
    guard modes.count == 1, let entry = root[modes[0]] else {
      throw root.problem("an assignment needs exactly one of lesson, quiz and exam")
    }
    workLine = entry.line
    switch modes[0] {
    case "lesson": work = .lesson(try entry.word())
    case "quiz":
      try entry.only("topics", "count")
      work = .quiz(
        topics: try Self.topics(entry), count: try entry["count"]?.integer(in: 1...1_000) ?? 10)
    default:
      try entry.only("topics", "tasks", "minutes")
      work = .exam(
        topics: try Self.topics(entry), tasks: try entry["tasks"]?.integer(in: 1...100) ?? 16,
        minutes: try entry["minutes"]?.integer(in: 1...1_440))
    }
    passMark = try root["pass"].mapping(Self.passMark) ?? .standard(for: modes[0])
    due = try root["due"].mapping { entry throws(LessonProblem) in
      guard let deadline = Deadline(try entry.word(), localOffset: localOffset) else {
        throw entry.problem(
          "expected a date such as 2027-03-01, 2027-03-01 18:00 or 2027-03-01T18:00:00+08:00")
      }
      return deadline
    }
  }

  /// `lesson`, `quiz` or `exam`.
  package var mode: String {
    switch work {
    case .lesson: "lesson"
    case .quiz: "quiz"
    case .exam: "exam"
    }
  }

  /// The time limit of an exam with this many tasks; nil for other work.
  package func minutes(forTasks count: Int) -> Int? {
    guard case .exam(_, _, let minutes) = work else { return nil }
    return minutes ?? count * Exam.minutesPerTask
  }

  private static func topics(_ entry: Entry) throws(LessonProblem) -> [String] {
    guard let topics = entry["topics"] else { return [] }
    let items = topics.value.array == nil ? [topics] : try topics.list()
    return try items.mapping { item throws(LessonProblem) in try item.word() }
  }

  private static func passMark(_ entry: Entry) throws(LessonProblem) -> PassMark {
    guard let mark = (try? entry.word()).flatMap(PassMark.init(parsing:)) else {
      throw entry.problem("expected a whole percentage from 0 to 100")
    }
    return mark
  }
}

extension PassMark {
  /// The default for a lesson, quiz, interview or exam.
  package static func standard(for mode: String) -> PassMark {
    mode == "exam" ? PassMark(percent: Exam.mark) : .lesson
  }

  /// Reads `75` or `75%`.
  package init?(parsing text: String) {
    guard let percent = Int(text.dropLast(text.hasSuffix("%") ? 1 : 0).trimmed),
      (0...100).contains(percent)
    else { return nil }
    self.init(percent: percent)
  }
}
