import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts
import Tree
import Typography

/// `kubestep exam`: a mock of the hands-on exams.
struct ExamCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "exam", abstract: "A mock of the hands-on exams, judged by the state you leave.",
    discussion:
      "Words of its own: task N, tasks, flag, submit. Without a terminal lines come from standard input, and its end submits. Exit status: 0 passed, 1 not passed."
  )

  @Option(help: "How long it lasts; 7 minutes a task where nothing is said.") var minutes: Int?
  @Option(help: .localized("Number of tasks (default: 16).", "题目数量（默认为 16）。")) var tasks: Int?
  @Option(
    help:
      "Only tasks about this: cka, ckad, a topic, a lesson or a task; may be given several times.")
  var topic: [String] = []
  @Option(help: "The seed of tasks, names and numbers.") var seed: UInt64?
  @Option(help: "Whose exam it is.") var learner: String?
  @Option(help: "en or zh-Hans.") var lang: String?
  @Option(help: "Record the session to a file.") var record: String?
  @Flag(help: "The result as JSON, on standard output alone.") var json = false
  @Flag(help: "List all tasks instead.") var list = false
  @Flag(help: "Type the solutions, to prove them.") var solve = false
  @Flag(help: "Begin a new exam, although one is under way.") var fresh = false
  @Option(help: "The folder of the lessons.") var lessons: String?

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    let language = try Languages.chosen(lang)
    let factory = SessionFactory(lessons: lessons)
    let practice = try factory.classroom().practice()
    let profile = TerminalProfile.current()
    let seed = seed ?? (profile.isInputTerminal ? PracticeFiles.chance : 1)
    if list { return try show(practice, seed, language) }
    let tasks = tasks ?? 16
    guard (1...100).contains(tasks), (1...1_440).contains(minutes ?? 1) else {
      throw Leave(
        status: 2, message: "kubestep: --tasks takes 1 to 100, --minutes 1 to 1440")
    }
    guard let chosen = practice.setTasks(topics: topic, count: tasks, seed: seed) else {
      let known = (practice.exams.map(\.id) + practice.topics.map(\.id)).joined(separator: ", ")
      throw Leave(status: 2, message: "kubestep: exams are about \(known)")
    }
    let isPaced = profile.isInputTerminal && !solve
    var start = SessionStart(
      kind: "exam",
      setup: SessionFactory.setup(
        chosen: chosen, isPaced: isPaced,
        minutes: minutes ?? chosen.count * Exam.minutesPerTask),
      surroundings: .ofLesson(profile, language, completed: []), seed: seed)
    start.learner = learner ?? ""
    if solve { start.setup["solve"] = true }
    let opening = PracticeOpening(
      factory: factory, profile: profile, start: start, record: record)
    let progress = isPaced ? ProgressFiles(learner: learner) : nil
    let driver = try open(opening, progress, language)
    if json { driver.sink = { _, _ in } }
    if solve {
      for line in (driver.session as? Exam)?.referenceInputs ?? [] { driver.take(line) }
      _ = driver.end()
    } else {
      driver.run(historyName: "exam.history", endsWith: profile.isInputTerminal ? nil : "submit")
    }
    guard let last = driver.session as? Exam else { return }
    guard last.isOver else {
      if isPaced {
        say(
          Text(
            "The exam is not over. Its clock stands still; kubestep exam goes on with it.",
            "考试尚未结束，计时已暂停；运行 kubestep exam 可继续。"), profile, language)
      }
      return
    }
    if json { Output.write(last.tree.json(escapingHTML: false) + "\n") }
    throw Leave(status: last.hasPassed ? 0 : 1)
  }

  /// The exam that was broken off, with its clock where it stood, or a new one.
  @MainActor private func open(
    _ opening: PracticeOpening, _ progress: ProgressFiles?, _ language: Language
  ) throws -> SessionDriver {
    let practice = try opening.factory.classroom().practice()
    // Options that describe another exam start that exam.
    let isRequested = { (saved: SessionStart) -> Bool in
      guard saved.seed == seed ?? saved.seed, saved.minutes == minutes ?? saved.minutes else {
        return false
      }
      let count = tasks ?? saved.chosen.count
      return topic.isEmpty && count == saved.chosen.count
        || practice.setTasks(topics: topic, count: count, seed: saved.seed) == saved.chosen
    }
    guard let progress, !fresh, let driver = try opening.goOn(progress, accepts: isRequested) else {
      return try opening.begin(keeping: progress)
    }
    say(
      Text(
        "You go on with the exam that is under way; its clock stood still meanwhile. --fresh begins a new one.\n",
        "继续尚未交卷的考试，离开期间不计时。加 --fresh 可开始新的考试。\n"), opening.profile, language)
    driver.greet()
    return driver
  }

  @MainActor private func say(_ text: Text, _ profile: TerminalProfile, _ language: Language) {
    for line in text[language].wrapped(width: profile.columns) { Output.write(line + "\n") }
  }

  private func show(_ practice: Practice, _ seed: UInt64, _ language: Language) throws {
    let tasks = try PracticeFiles.reading { () throws(LessonProblem) in
      try practice.list(seed: seed)
    }
    if json {
      let tree: Value = ["tasks": .array(tasks.map(\.summary))]
      return Output.write(tree.json(escapingHTML: false) + "\n")
    }
    for topic in practice.topics {
      Output.write(topic.name[language] + "\n")
      for task in tasks where task.topic == topic.id {
        Output.write("  \(task.weight)  \(task.title[language])  (\(task.id))\n")
      }
    }
  }
}
