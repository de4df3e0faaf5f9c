import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Lessons
import Messages
import PracticeSessions
import Scoring
import Terminal
import TerminalUI
import TranscriptFormat
import Tree
import Typography

/// `kubestep exam`: a mock of the hands-on exams.
struct ExamCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "exam", abstract: localized("Take a hands-on practice exam.", "参加模拟实操考试。"),
    discussion: localized(
      "Tasks are graded on the final state of the cluster. At the prompt, use task N, tasks, flag and submit. Without a terminal, commands are read from standard input and the exam is submitted when the input ends. Exit code: 0 passed, 1 not passed.",
      "按集群的最终状态评分。考试中可以使用 task N、tasks、flag 和 submit。没有终端时从标准输入读取命令，读完即交卷。退出码：0 通过，1 未通过。")
  )

  @Option(help: .localized("Time limit (default: 7 minutes per task).", "考试时长（默认每题 7 分钟）。"))
  var minutes: Int?
  @Option(
    help: .localized(
      "Number of tasks (default: \(PracticeDefaults.taskCount)).",
      "题目数量（默认为 \(PracticeDefaults.taskCount)）。")
  ) var tasks: Int?
  @Option(
    help: .localized(
      "Limit the exam to cka, ckad, a domain such as cka/storage, a topic such as break-fix or break-fix-hard, a lesson, a task or a fault. Can be repeated.",
      "限定考试范围：cka、ckad、某个领域（如 cka/storage）、主题（如 break-fix、break-fix-hard）、课程、题目或故障。可多次指定。"))
  var topic: [String] = []
  @Option(help: .localized("Random seed for tasks, names and numbers.", "随机种子，决定选题及题中的名称和数字。"))
  var seed: UInt64?
  @Option(help: .learner) var learner: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @Option(help: .record) var record: String?
  @Flag(help: .localized("Print only the result, as JSON.", "只输出 JSON 格式的结果。")) var json = false
  @Flag(
    help: .localized(
      "List the tasks of --topic, or all tasks, and exit.", "列出 --topic 范围内的题目（默认为全部）后退出。"))
  var list = false
  @Flag(help: .localized("Run the reference solutions to verify them.", "运行并验证参考解答。")) var solve =
    false
  @Flag(help: .localized("Start a new exam even if one is in progress.", "即使有尚未交卷的考试，也重新开始。"))
  var fresh = false
  @Option(
    help: .localized(
      "Show a submitted exam: last, or its number in kubestep progress.",
      "查看已交卷的考试：last（最近一次），或 kubestep progress 中的编号。", valueName: "exam"))
  var result: String?
  @Option(
    help: .localized(
      "With --result, show a task's checks and solution: its number, or all.",
      "与 --result 连用，查看某题的评分点和解答：题号或 all。"))
  var task: String?
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    let language = try Languages.chosen(lang, lessons: lessons)
    let factory = SessionFactory(lessons: lessons)
    if let result {
      guard !json, !list, !solve, !fresh, topic.isEmpty, tasks == nil, minutes == nil,
        self.seed == nil, record == nil
      else {
        throw ExitError(
          Text(
            "--result takes only --task, --learner, --lang and --lessons",
            "--result 只能与 --task、--learner、--lang 和 --lessons 连用"))
      }
      return try showResult(result, factory, language)
    }
    guard task == nil else {
      throw ExitError(
        Text(
          "--task needs --result; to set the number of tasks, use --tasks",
          "--task 需要与 --result 连用；设置题目数量请用 --tasks"))
    }
    let practice = try factory.loadedCourse().practice(for: .exam)
    let profile = TerminalProfile.current()
    let seed = seed ?? (profile.isInputTerminal ? PracticeFiles.randomSeed : 1)
    if list { return try show(practice, seed, language) }
    let isPaced = profile.isInputTerminal && !solve
    let savesProgress: Bool = isPaced || learner != nil && !solve
    var start: SessionStart = try SessionPlanner(
      factory: factory, profile: profile, language: language, learner: learner
    ).exam(
      topics: topic, tasks: tasks ?? PracticeDefaults.taskCount, minutes: minutes, seed: seed,
      isPaced: isPaced,
      adapts: savesProgress && self.seed == nil)
    if solve { start.setup["solve"] = true }
    let opener = TerminalOpener(
      start, factory, profile, progress: savesProgress ? ProgressFiles(learner: learner) : nil,
      record: record)
    let driver = try open(opener, profile, language)
    if json { driver.frontEnd.sink = { _ in } }
    if solve {
      for line in driver.session.asExam?.referenceInputs ?? [] { driver.take(line) }
      _ = driver.end()
    } else {
      driver.run(historyName: "exam.history", endsWith: profile.isInputTerminal ? nil : "submit")
    }
    let session = driver.session
    guard session.isOver else {
      guard isPaced else {
        throw ExitError(Text("the exam ended without being submitted", "考试未交卷就结束了"), status: 1)
      }
      guard driver.recording.isSaved else { return }
      var arguments: [String] = ["kubestep", "exam"] + driver.courseOptions
      arguments += reading.paths.flatMap { ["--allow-read", $0] }
      if let path = driver.recording.namedPath { arguments += ["--record", path] }
      say(Text("The exam is paused. To continue, run:", "考试尚未结束，计时已暂停。继续考试请运行："), profile, language)
      return Output.write("  " + arguments.map(shellWord).joined(separator: " ") + "\n")
    }
    if json { Output.write(session.tree.json(escapingHTML: false) + "\n") }
    throw ExitError(status: session.hasPassed ? 0 : 1)
  }

  /// Resumes the paused exam with its remaining time, or begins a new one.
  @MainActor private func open(
    _ opener: TerminalOpener, _ profile: TerminalProfile, _ language: Language
  ) throws -> TerminalDriver {
    let practice = try opener.factory.loadedCourse().practice(for: .exam)
    // Resume only an exam that matches the options. Otherwise, start the requested one.
    let isRequested = { (saved: SessionStart) -> Bool in
      guard saved.seed == seed ?? saved.seed, saved.minutes == minutes ?? saved.minutes,
        saved.setup["paced"] != false, opener.start.setup["paced"] == true
      else { return false }
      let count = tasks ?? saved.chosen.count
      let isSameTopic: Bool =
        topic.isEmpty || saved.setup["topics"]?.array?.compactMap(\.string) == topic
      return isSameTopic && count == saved.chosen.count
        || practice.chooseTasks(topics: topic, count: count, seed: saved.seed) == saved.chosen
    }
    if fresh { return try opener.restart(abandoning: isRequested).driver }
    guard let opened = try opener.resume(accepts: isRequested) else {
      return try opener.begin().driver
    }
    say(
      Text(
        "Resuming your exam; the clock was paused. Add --fresh to start a new one.\n",
        "继续尚未交卷的考试，离开期间不计时。加 --fresh 可开始新的考试。\n"), profile, language)
    if let note = opened.note { say(note, profile, language) }
    opened.driver.greet()
    return opened.driver
  }

  @MainActor private func say(_ text: Text, _ profile: TerminalProfile, _ language: Language) {
    for line in text[language].wrapped(width: profile.columns) { Output.write(line + "\n") }
  }

  /// Prints the task list for `--list`, grouped by domain or topic.
  private func show(_ practice: Practice, _ seed: UInt64, _ language: Language) throws {
    let found = try PracticeFiles.reading { () throws(LessonProblem) in
      try practice.list(topics: topic, seed: seed)
    }
    guard let tasks = found else { throw SessionPlanner.unknownExamTopic(topic, practice) }
    let curriculum = practice.curriculum(among: topic)
    if json {
      let summaries = tasks.map { task in
        var summary = task.summary
        summary["domain"] = curriculum?.domain(ofTask: task.id).map { .string($0.id) }
        return summary
      }
      let tree: Value = ["tasks": .array(summaries)]
      return Output.write(tree.json(escapingHTML: false) + "\n")
    }
    func write(_ heading: String, _ tasks: [ExamTask]) {
      if !tasks.isEmpty { Output.write(heading + "\n") }
      for task in tasks {
        Output.write("  \(task.weight)  \(task.title[language])  (\(task.id))\n")
        guard !task.faultIDs.isEmpty else { continue }
        let faults: String =
          Text("Faults: ", "故障：")[language] + task.faultIDs.joined(separator: ", ")
        for line in faults.wrapped(width: 80, indent: "       ") { Output.write(line + "\n") }
      }
    }
    if let curriculum {
      for domain in curriculum.domains {
        write(
          "\(domain.name[language])  \(domain.weight)%  (\(curriculum.id)/\(domain.id))",
          tasks.filter { domain.contains(task: $0.id) })
      }
    }
    let others = tasks.filter { curriculum?.domain(ofTask: $0.id) == nil }
    for topic in practice.topics {
      write(topic.name[language], others.filter { $0.topic == topic.id })
    }
  }
}
