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
  /// The deadline of students without an accommodation.
  package let due: Deadline?
  /// How often a student may start the work; nil for a lesson without a limit.
  package let attempts: Int?
  /// The folder with a quiz's questions or an exam's tasks, as written in the file.
  package let folder: String?
  private let accommodations: [Accommodation]
  /// The line of the `lesson`, `quiz` or `exam` field, for errors.
  package let workLine: Int?

  /// - Parameter localOffset: the local time zone's offset from UTC at a given time, in seconds.
  package init(parsing text: String, localOffset: (CivilTime) -> Int) throws(LessonProblem) {
    let root = try DataFile("", text: text.withUnixLineEndings, allowsDates: true).root
      .only("format", "id", "lesson", "quiz", "exam", "pass", "due", "attempts", "accommodations")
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
    let work: Work
    switch modes[0] {
    case "lesson": work = .lesson(try entry.word())
    case "quiz":
      try entry.only("topics", "count", "folder")
      work = .quiz(
        topics: try entry["topics"]?.words() ?? [],
        count: try entry["count"]?.integer(in: 1...1_000) ?? 10)
    default:
      try entry.only("topics", "tasks", "minutes", "folder")
      work = .exam(
        topics: try entry["topics"]?.words() ?? [],
        tasks: try entry["tasks"]?.integer(in: 1...100) ?? 16,
        minutes: try entry["minutes"]?.integer(in: 1...1_440))
    }
    passMark = try root["pass"].mapping(Self.passMark) ?? .standard(for: modes[0])
    self.work = work
    if let limit = root["attempts"], modes[0] != "lesson" {
      throw limit.problem("attempts applies only to a lesson; a quiz or an exam has one attempt")
    }
    attempts = modes[0] == "lesson" ? try root["attempts"]?.integer(in: 1...100) : 1
    folder = try entry["folder"]?.word()
    let due: Deadline? = try root["due"].mapping { entry throws(LessonProblem) in
      try Deadline(entry, localOffset: localOffset)
    }
    self.due = due
    accommodations = try (root["accommodations"]?.list() ?? []).mapping {
      entry throws(LessonProblem) in
      try Accommodation(entry, work: work, standardDue: due, localOffset: localOffset)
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

  /// An exam's time limits in minutes, from the standard one to the longest that the learner is
  /// granted; nil for other work.
  package func minutes(forTasks count: Int, learner: String) -> ClosedRange<Int>? {
    guard case .exam(_, _, let minutes) = work else { return nil }
    let standard: Int = minutes ?? count * Exam.minutesPerTask
    let granted: [Int] = accommodations.filter { $0.applies(to: learner) }.compactMap(\.minutes)
    return standard...granted.reduce(standard, max)
  }

  /// The learner's deadline, including any extension.
  package func due(for learner: String) -> Deadline? {
    accommodations.filter { $0.applies(to: learner) }.compactMap(\.due)
      .max { $0.unixSeconds < $1.unixSeconds } ?? due
  }

  /// The first deadline whose meaning depends on the machine's time zone.
  package var localDeadline: Deadline? {
    ([due] + accommodations.map(\.due)).compactMap { $0 }.first(where: \.isLocal)
  }

  private static func passMark(_ entry: Entry) throws(LessonProblem) -> PassMark {
    guard let mark = (try? entry.word()).flatMap(PassMark.init(parsing:)) else {
      throw entry.problem("expected a whole percentage from 0 to 100")
    }
    return mark
  }
}

extension Entry {
  /// One word, or a list of them.
  func words() throws(LessonProblem) -> [String] {
    try (value.array == nil ? [self] : list()).mapping { item throws(LessonProblem) in
      try item.word()
    }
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
