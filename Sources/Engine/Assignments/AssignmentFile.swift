import CourseFormat
import Messages
import Scoring
import Tree

/// A parsed assignment file: a lesson, a quiz or an exam, with a pass mark and a schedule.
package struct AssignmentFile: Sendable {
  package enum Work: Hashable, Sendable {
    case lesson(String)
    case quiz(topics: [String], count: Int)
    /// If `minutes` is nil, the time limit is derived from the number of tasks.
    case exam(topics: [String], tasks: Int, minutes: Int?)

    /// True if attempts at `old` still count after the teacher changed it to this work. The only
    /// change that is allowed is a higher time limit for an exam.
    package func continues(_ old: Work) -> Bool {
      guard case .exam(let topics, let tasks, let before) = old,
        case .exam(topics, tasks, let after) = self
      else { return self == old }
      // The default may be lower, if few tasks match the topics.
      let oldLimit: Int = before ?? tasks * PracticeDefaults.minutesPerTask
      return after == before || after ?? 0 >= oldLimit
    }
  }

  package var id: String
  package var work: Work
  package let passMark: PassMark
  package let title: Text?
  /// The times as written in the file. `window(for:)` gives those that apply to a student.
  package private(set) var schedule: Schedule
  /// When the teacher closed the assignment by hand, which overrides the schedule.
  package private(set) var closed: Deadline?
  /// When the teacher archived the assignment, which also closes it.
  package let archived: Deadline?
  /// Percent off for each started day after the deadline; nil if the teacher decides each case.
  package let latePenalty: Int?
  /// The number of attempts without an accommodation; nil for a lesson without a limit.
  package private(set) var attempts: Int?
  /// The folder with a quiz's questions or an exam's tasks, as written in the file.
  package let folder: String?
  package private(set) var accommodations: [Accommodation]
  package let decisions: [Decision]
  /// The IDs of the steps, questions or tasks for which every attempt gets full points.
  package let fullCredit: [String]
  /// True if the work is open-book, so that the `docs` command is available.
  package let allowsDocs: Bool
  package let zone: ClassTimeZone
  package var enrollment = Enrollment() { didSet { rebuildStudentIndexes() } }
  /// By `Enrollment.key`.
  private var accommodationsByStudent: [String: [Accommodation]] = [:]
  private var decisionsByStudent: [String: Decision] = [:]
  /// The line of the `lesson`, `quiz` or `exam` field, for errors.
  package let workLine: Int?

  package init(parsing text: String, zone: ClassTimeZone) throws(LessonProblem) {
    let root = try DataFile("", text: text.withUnixLineEndings, allowsDates: true).root
      .only(
        "format", "id", "lesson", "quiz", "exam", "title", "pass", "opens", "due", "closes",
        "solutions", "attempts", "accommodations", "decisions", "closed", "archived", "latePenalty",
        "fullCredit", "docs")
    try root.checkFormat()
    self.zone = zone
    id = try root.required("id").word().trimmed
    guard (1...100).contains(id.count) else {
      throw try root.required("id").problem("expected 1 to 100 characters")
    }
    let modes: [SessionMode] = [.lesson, .quiz, .exam].filter { root[$0.rawValue] != nil }
    guard modes.count == 1, let entry = root[modes[0].rawValue] else {
      throw root.problem("an assignment needs exactly one of lesson, quiz and exam")
    }
    workLine = entry.line
    let work: Work
    switch modes[0] {
    case .lesson: work = .lesson(try entry.word())
    case .quiz:
      try entry.only("topics", "count", "folder")
      work = .quiz(
        topics: try entry["topics"]?.words() ?? [],
        count: try entry["count"]?.integer(in: 1...1_000) ?? PracticeDefaults.questionCount)
    default:
      try entry.only("topics", "tasks", "minutes", "folder")
      work = .exam(
        topics: try entry["topics"]?.words() ?? [],
        tasks: try entry["tasks"]?.integer(in: 1...100) ?? PracticeDefaults.taskCount,
        minutes: try entry["minutes"]?.integer(in: 1...1_440))
    }
    passMark = try root["pass"].mapping(Self.passMark) ?? .standard(for: modes[0])
    self.work = work
    attempts = try root["attempts"]?.integer(in: 1...100) ?? (modes[0] == .lesson ? nil : 1)
    folder = try entry["folder"]?.word()
    title = try root["title"].mapping(Self.title)
    schedule = try Schedule(root, zone: zone)
    func time(_ entry: Entry) throws(LessonProblem) -> Deadline {
      try Deadline(entry, zone: zone)
    }
    closed = try root["closed"].mapping(time)
    archived = try root["archived"].mapping(time)
    latePenalty = try root["latePenalty"]?.integer(in: 0...100)
    accommodations = try (root["accommodations"]?.list() ?? []).mapping {
      entry throws(LessonProblem) in
      try Accommodation(entry, isExam: modes[0] == .exam, zone: zone)
    }
    decisions = try (root["decisions"]?.list() ?? []).mapping(Decision.init)
    fullCredit = try root["fullCredit"]?.words() ?? []
    allowsDocs = try root["docs"]?.flag() ?? false
    rebuildStudentIndexes()
  }

  /// Adds an extension that a learning platform reports.
  package mutating func extend(_ learners: [String], until due: Deadline) {
    accommodations.append(Accommodation(learners: learners, due: due))
    rebuildStudentIndexes()
  }

  private mutating func rebuildStudentIndexes() {
    accommodationsByStudent = [:]
    for entry in accommodations {
      for key in Set(entry.learners.map(enrollment.key)) {
        accommodationsByStudent[key, default: []].append(entry)
      }
    }
    decisionsByStudent = Dictionary(grouping: decisions) { enrollment.key($0.learner) }
      .compactMapValues(Decision.init(merging:))
  }

  package var mode: SessionMode {
    switch work {
    case .lesson: .lesson
    case .quiz: .quiz
    case .exam: .exam
    }
  }

  /// A copy for the teacher to try out: always open, with solutions and unlimited attempts.
  package var trial: AssignmentFile {
    var trial: AssignmentFile = self
    trial.schedule = Schedule()
    trial.closed = nil
    trial.attempts = nil
    return trial
  }

  /// The window of students without an accommodation.
  package var standardWindow: StudentWindow { StudentWindow(self, [], standing: nil) }

  package func window(for learner: String) -> StudentWindow {
    StudentWindow(
      self, accommodationsByStudent[enrollment.key(learner)] ?? [],
      standing: enrollment.student(learner))
  }

  /// The Unix time from which the learner may see solutions; nil if they are never withheld.
  /// Without `solutions`, that is when the assignment has closed for every student.
  package func solutionsRelease(for learner: String) -> Int64? {
    guard let closes = standardWindow.schedule.closes else {
      return schedule.solutions?.unixSeconds
    }
    guard let stated = schedule.solutions else {
      // Students get extensions from the roster as well as from this file.
      let extendedByRoster: [String] =
        enrollment.students.filter { $0.extraTime + $0.extraDays > 0 }.map(\.id)
      let extendedClosings: [Deadline] = (extendedByRoster + accommodationsByStudent.keys)
        .compactMap { window(for: $0).schedule.closes }
      return extendedClosings.reduce(closes, max).unixSeconds + 1
    }
    // An extension also postpones the solutions, unless everyone gets them before closing.
    guard closes <= stated, let studentCloses = window(for: learner).schedule.closes else {
      return stated.unixSeconds
    }
    return max(stated.unixSeconds, studentCloses.unixSeconds + 1)
  }

  /// All of the teacher's decisions about the learner's grade, merged.
  package func decision(for learner: String) -> Decision? {
    decisionsByStudent[enrollment.key(learner)]
  }

  /// Merges the decisions for a student who has IDs that no roster links, such as a mistyped one.
  package func decision(forAnyOf ids: [String]) -> Decision? {
    let found: [Decision] = Set(ids.map(enrollment.key)).sorted().compactMap {
      decisionsByStudent[$0]
    }
    return Decision(merging: found)
  }

  /// The first deadline whose meaning depends on the machine's time zone.
  package var localDeadline: Deadline? {
    ([schedule.due, schedule.closes] + accommodations.map(\.due))
      .compactMap { $0 }.first(where: \.isLocal)
  }

  private static func title(_ entry: Entry) throws(LessonProblem) -> Text {
    let title: Text = try entry.bothLanguages()
    guard [title.english, title.chinese].allSatisfy({ (1...200).contains($0.trimmed.count) }) else {
      throw entry.problem("expected 1 to 200 characters")
    }
    return title
  }

  private static func passMark(_ entry: Entry) throws(LessonProblem) -> PassMark {
    guard let mark = (try? entry.word()).flatMap(PassMark.init(parsing:)) else {
      throw entry.problem("expected a whole percentage from 0 to 100")
    }
    return mark
  }
}

extension Entry {
  /// Reads a scalar or a list of scalars as strings.
  func words() throws(LessonProblem) -> [String] {
    try (value.array == nil ? [self] : list()).mapping { item throws(LessonProblem) in
      try item.word()
    }
  }
}

extension PassMark {
  /// The default for a lesson, quiz, interview or exam.
  package static func standard(for mode: SessionMode) -> PassMark {
    mode == .exam ? PassMark(percent: PracticeDefaults.examPassMark) : .lesson
  }

  /// Reads `75` or `75%`.
  package init?(parsing text: String) {
    guard let percent = Int(text.dropLast(text.hasSuffix("%") ? 1 : 0).trimmed),
      (0...100).contains(percent)
    else { return nil }
    self.init(percent: percent)
  }
}
