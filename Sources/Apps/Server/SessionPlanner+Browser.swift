import AppSupport
import Cluster
import Console
import DiskReading
import Driver
import Judging
import LessonContent
import Messages
import PracticeSessions
import Scoring
import TranscriptFormat
import Tree

extension SessionPlanner {
  /// Plans a practice session, replacing the questions or tasks that an assignment keeps closed.
  ///
  /// - Parameter closed: the assignment that closes each item, by item ID.
  func practice(
    _ kind: SessionKey.Practice, _ choice: PracticeChoice,
    without closed: [String: AssignmentWindow]
  ) throws -> SessionStart {
    var start: SessionStart = try practice(kind, choice)
    guard let window = start.chosen.lazy.compactMap({ closed[$0] }).first else { return start }
    var larger: PracticeChoice = choice
    larger.count = kind == .exam ? 100 : 1_000
    var seen = Set(closed.keys)
    let reserve: SessionStart = try practice(kind, larger)
    start.setup["repeated"] = start.setup["repeated"]?.array.map {
      .array($0 + reserve.setup.list("repeated"))
    }
    let open: [String] = (start.chosen + reserve.chosen)
      .filter { seen.insert($0).inserted }
    let chosen: ArraySlice<String> = open.prefix(start.chosen.count)
    guard !chosen.isEmpty else { throw window.closedError }
    start.setup["minutes"] = start.minutes.map {
      .int(Int64(max(1, $0 * chosen.count / start.chosen.count)))
    }
    start.setup["chosen"] = .array(chosen.map(Value.string))
    return start
  }

  private static var nothingReached: WebError {
    WebError(409, QuestionSource.nothingReached.english, QuestionSource.nothingReached.chinese)
  }

  /// Plans a practice session with the same defaults as its command in a terminal.
  private func practice(_ kind: SessionKey.Practice, _ choice: PracticeChoice) throws
    -> SessionStart
  {
    let seed: UInt64 = PracticeFiles.randomSeed
    if let earlier = choice.earlier {
      let chosen: [String] = earlier.chosen.filter(choice.topics.contains)
      guard earlier.kind == kind.mode, !chosen.isEmpty else { throw WebError.notFound }
      var setup: Value = SessionFactory.setup(
        chosen: chosen, isPaced: true,
        minutes: earlier.minutes.map { max(1, $0 * chosen.count / earlier.chosen.count) })
      for key in ["curriculum", "marking", "pass", "omitted"] { setup[key] = earlier.setup[key] }
      if kind == .exam { setup["docs"] = true }
      // An exam keeps its names and faults. Questions get their choices in a new order.
      return start(earlier.kind, setup, seed: kind == .exam ? earlier.seed : seed)
    }
    let memory: ReviewSchedule = ReviewFile(learner, isKept: true).schedule
    switch kind {
    case .sandbox:
      let name: String = choice.topics.first ?? "default"
      guard var setup = Worlds.all.first(where: { $0.name == name })?.setup else {
        throw ExitError(unknown: Text("world", "环境"), name, choices: Worlds.all.map(\.name))
      }
      setup.use(.newest)
      var sandbox: SessionStart = start(.sandbox, ["manual": false], seed: setup.seed)
      sandbox.embed(Admitted(builtIn: setup))
      return sandbox
    case .exam:
      return try exam(
        topics: choice.topics, tasks: choice.count ?? PracticeDefaults.taskCount, minutes: nil,
        seed: seed, isPaced: true,
        adapts: true)
    case .quiz:
      let practice: Practice = try factory.loadedCourse().practice(for: .quiz)
      let isOpen: Bool = choice.topics.isEmpty && !choice.isReview
      let pool: QuestionSource = isOpen ? try source(for: practice) : .everything
      let chosen: [String] = try questions(
        of: pool.questions(of: practice), topics: choice.topics,
        count: choice.count ?? PracticeDefaults.questionCount, seed: seed, memory,
        onlyDue: choice.isReview)
      guard !chosen.isEmpty else {
        if isOpen, !practice.questions.isEmpty { throw Self.nothingReached }
        throw choice.isReview
          ? WebError(409, "Nothing is due today.", "今天没有需要复习的题。")
          : WebError(409, "This course has no quiz questions.", "此课程没有测验题。")
      }
      return start(.quiz, SessionFactory.setup(chosen: chosen, isPaced: true), seed: seed)
    case .interview:
      let round = InterviewChoice(
        subjects: choice.topics, ids: [], all: false, count: choice.count, learner: learner,
        onlyReached: choice.onlyReached)
      let (questions, note) = try round.questions(
        in: factory.loadedCourse(), memory, seed: nil, pacedBy: seed, language
      )
      guard !questions.isEmpty else {
        if note != nil { throw Self.nothingReached }
        throw WebError(409, "There are no interview questions on this topic.", "这个主题没有面试题。")
      }
      return interview(questions, marking: .followUps, isPaced: true, seed: seed)
    }
  }
}
