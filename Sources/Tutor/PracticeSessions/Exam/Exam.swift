import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Messages
import Scoring
import Timeline
import Tree

/// A timed, hands-on practice exam. Each task has its own cluster, the learner may work on the
/// tasks in any order, and each is graded on the cluster's final state.
///
/// `areas`, `clocks`, `clusters`, `flagged` and `results` are parallel to `tasks`. The current
/// task's live cluster is in `stage`, and is copied to `clusters` when the learner leaves the task.
/// The extensions advance cluster time (`+Clock`), run the exam's commands (`+Commands`), describe
/// the prompt (`+Prompt`) and write the report (`+Report`).
package struct Exam: StagedSession {
  /// The result of a task.
  package struct Result: Sendable {
    package let task: ExamTask
    /// Nil for a task that was not opened.
    package let judgment: Judgment?
    /// Why the final state misses marks; empty unless the report shows it.
    let diagnoses: [Diagnosis]

    /// Whether each of the task's marks was earned.
    package var earned: [Bool] { judgment?.met ?? task.assignment.marks.map { _ in false } }
    /// In thousandths of the task's weight.
    package var share: Int { judgment.map(task.assignment.share) ?? 0 }
  }

  package let tasks: [ExamTask]
  package let seed: UInt64
  package private(set) var minutes: Int
  package var passMark = PassMark(percent: PracticeDefaults.examPassMark)
  /// The course whose lessons the report recommends.
  package let course: Course?
  package var stage: PracticeContext
  /// The results, once the exam is over.
  package internal(set) var results: [Result]?
  /// The number of tasks that the learner had in no earlier exam; nil if the draw did not use the
  /// learner's history.
  let newTaskCount: Int?
  /// Each task's domain or topic.
  let areas: [Text]
  /// The milliseconds since the exam began.
  private(set) var now: Int64 = 0
  var clocks: [ClusterClock]
  var wait: Wait?
  /// The `advance` rounds that the current command has spent in `wait`.
  var waitRounds: Int = 0
  /// The index of the open task.
  var current = 0
  /// Each task's cluster as the candidate left it; nil where the task was never opened.
  var clusters: [DeferredConsole?]
  /// The clusters of the opened tasks as they began, by index.
  private var starts: [Int: DeferredConsole] = [:]
  var flagged: [Bool]
  /// True while the exam waits for the learner to confirm `submit`.
  var isConfirming = false

  package init(
    _ practice: Practice, setting chosen: [String], seed: UInt64, minutes: Int,
    course: Course? = nil, curriculum: Curriculum? = nil, isOpenBook: Bool = false,
    repeated: [String]? = nil, on stage: PracticeContext
  ) throws(LessonProblem) {
    tasks = try chosen.mapping { id throws(LessonProblem) in
      guard let template = practice.task(id) else {
        throw LessonProblem(practice.files.root, nil, "unknown task \(id)")
      }
      return try ExamTask(template, seed: seed)
    }
    guard !tasks.isEmpty else { throw LessonProblem(practice.files.root, nil, "no tasks found") }
    self.seed = seed
    self.minutes = minutes
    self.course = course
    self.stage = stage
    areas = tasks.map { practice.area(of: $0, in: curriculum) }
    clocks = tasks.map { _ in ClusterClock(lastCommand: 0) }
    clusters = tasks.map { _ in nil }
    flagged = tasks.map { _ in false }
    newTaskCount = repeated.map { Set(chosen).subtracting($0).count }
    welcome(isOpenBook: isOpenBook)
    open(0)
  }

  package var mode: SessionMode { .exam }
  package var itemIndex: Int { current }
  package var isOver: Bool { results != nil }
  package var isComplete: Bool { isOver }

  /// Advances the exam's clock to this many milliseconds after its start.
  package mutating func setElapsedTime(to time: Int64) {
    let limit: Int64 = Int64(minutes) * 60_000
    if !isOver { clocks[current].timeSpent += max(0, min(time, limit) - now) }
    now = max(now, time)
  }

  /// Raises the time limit. An exam that is over reopens, with its clusters as they were left.
  package mutating func extend(toMinutes limit: Int) {
    minutes = max(minutes, limit)
    if results.take() != nil { isConfirming = false }
  }

  /// The seconds since the exam began, capped at the time limit.
  package var elapsed: Int { min(Int(clamping: now / 1_000), minutes * 60) }

  package var items: [ScoredItem] {
    tasks.enumerated().map { taskIndex, task in
      var item = ScoredItem(id: task.id, kind: "task", maximum: task.weight * 1_000)
      guard let result = results?[taskIndex] else { return item }
      item.outcome = result.share == 1_000 ? .passed : .failed
      if let limitation = result.judgment?.limitation, clocks[taskIndex].waited > 0 {
        item.outcome = .unchecked
        item.reason = limitation.subject[language]
      }
      item.attempts = clusters[taskIndex] == nil ? 0 : 1
      item.score = result.share * task.weight
      return item
    }
  }

  package var secondsLeft: Int { max(0, min(minutes * 60, stage.closingTime ?? .max) - elapsed) }
  package var isOutOfTime: Bool { !isOver && secondsLeft == 0 }

  package var prompt: String {
    let hours = secondsLeft / 3_600
    let rest = secondsLeft % 3_600
    let clock = "\(hours):\(CivilTime.twoDigits(rest / 60)):\(CivilTime.twoDigits(rest % 60))"
    let prefix = Text("exam", "考试")[language] + " \(current + 1)/\(tasks.count) \(clock)"
    if isConfirming { return prefix + Text(" yes or no? ", " 是或否？ ")[language] }
    if let shell = promptConsole.promptElsewhere { return prefix + " " + shell }
    return prefix + (flagged[current] ? " ? " : " ") + "> "
  }

  package var isElsewhere: Bool { promptConsole.isElsewhere }

  /// The console that the next command goes to. A task that has had no command has no open shell,
  /// so its world need not be built.
  package var promptConsole: Console {
    clocks[current].waited > 0 ? stage.console : stage.foreground
  }

  package func isWhole(_ line: String) -> Bool {
    Self.table.find(line) != nil || stage.foreground.isWhole(line)
  }

  // MARK: Tasks

  private mutating func welcome(isOpenBook: Bool) {
    let docs: Text = isOpenBook ? Text("docs TOPIC, ", "docs 主题、") : .none
    let count = tasks.count
    let minutes = minutes
    stage.say(
      .text,
      Text(
        "\(count) \(count == 1 ? "task" : "tasks") in \(minutes) minutes, in any order. Each task has its own cluster and is graded on the state that you leave it in. You can use \(docs.english)kubectl explain and --help, and k is an alias for kubectl.",
        "共 \(count) 题，\(minutes) 分钟，顺序不限。每题各有自己的集群，按你离开时的状态评分。能查的资料只有 \(docs.chinese)kubectl explain 和 --help；k 是 kubectl 的别名。"
      ))
    if let novelty { stage.say(.text, novelty) }
    if tasks.contains(where: \.assignment.policy.isGuarded) {
      stage.say(
        .text,
        Text(
          "A fix must survive new pods, grant no extra access and break nothing else.",
          "修复在 Pod 重建后必须依然有效，且不得多授权限或破坏其他对象。"))
    }
    stage.say(
      .note,
      Message(
        "The clusters run in real time. To skip a wait, type `sleep SECONDS`.",
        "集群按真实时间运行；不想等待时，可以输入 `sleep 秒数` 快进。"))
    stage.say(
      .note,
      Message(
        "Type next or task N to switch tasks, tasks to list them, flag to mark one for review, and submit to end the exam.",
        "next 进入下一题，task N 打开某题，tasks 列出各题，flag 标记待回头再看的题，submit 交卷。", role: .terminalOnly))
    stage.blank()
  }

  /// Switches to a task, and restores its cluster as the learner left it.
  mutating func open(_ taskIndex: Int) {
    if clusters[current] != nil { saveCurrentCluster() }
    current = taskIndex
    let cluster = clusters[taskIndex] ?? newCluster(for: tasks[taskIndex])
    if clusters[taskIndex] == nil {
      clocks[taskIndex].lastCommand = now
      starts[taskIndex] = cluster
    }
    clusters[taskIndex] = cluster
    stage.replaceWorld(cluster)
    show()
  }

  private mutating func saveCurrentCluster() {
    guard stage.pending == nil else { return }
    let console = stage.console
    clusters[current] = DeferredConsole { console }
  }

  private func newCluster(for task: ExamTask) -> DeferredConsole {
    DeferredConsole { [seed, language] in
      var console = task.beginning(seed: seed, language)
      var world = console.world
      // The alias serves only the login shell; the program also serves sudo, xargs and scripts.
      world.install(script: "#!/bin/sh\nexec kubectl \"$@\"\n", at: "/usr/local/bin/k")
      for name in world.machineNames where name != Place.workstationName {
        var session = world.shellSession(at: .host(name))
        session.aliases["k"] = "kubectl"
        world.setShellSession(session, at: .host(name))
      }
      console.timeline = Timeline(world)
      console.timeline.reduceCheckpoints()
      console.settings.lineTimeLimit = Self.longestCommand
      return console
    }
  }

  /// Ignores the commands of every other task, which makes a replay of one task fast.
  package mutating func skipTasks(except taskIndex: Int) {
    for index in clocks.indices { clocks[index].isSkipped = index != taskIndex }
  }

  /// Shows the current task to a learner who resumes the exam.
  package mutating func welcomeBack() {
    _ = takeSpans()
    show()
  }

  package var heading: Heading? { Heading(number: current + 1, title: taskLabel[language]) }

  private var taskLabel: Text {
    let label: Text = tasks[current].label
    return label == .none ? Text("Task \(current + 1)", "第 \(current + 1) 题") : label
  }

  /// Prints the current task.
  mutating func show() {
    let task = tasks[current]
    let number = current + 1
    let count = tasks.count
    let area = areas[current][language]
    let label: Text = taskLabel
    stage.page {
      $0.rule(lesson: area, step: number, of: count, title: label[$0.language])
    }
    stage.say(.note, Text("Weight: \(task.weight)", "分值：\(task.weight)"))
    if task.faults.count > 1 {
      stage.say(
        .note, Text("There are two faults, and one can hide the other.", "本题有两处故障，其中一处可能掩盖另一处。"))
    }
    stage.show(task.ask)
  }

  // MARK: Lines

  package mutating func submit(_ line: String) {
    let line = line.trimmed
    waitRounds = 0
    if isOutOfTime {
      stage.say(.wrong, Text("Time is up.", "时间到。"))
      return end()
    }
    if isConfirming, confirm(line) { return }
    if let found = Self.table.find(line), handlesCommand(found.name) {
      return found.run(&self, found.argument)
    }
    if clocks[current].isSkipped || refuse(controlWord: line) { return }
    if let word = stage.foreground.debuggerVerb(in: line) {
      return stage.say(.error, Text.unavailableInExam(word))
    }
    schedule(line)
  }

  /// True if the exam handles this command at the current prompt. A nested shell gets the other
  /// commands, but the learner can still switch tasks and submit from it.
  private func handlesCommand(_ verb: String) -> Bool {
    if stage.foreground.shellPrompt == nil || verb == "submit" {
      return true
    }
    return isInNestedShell && ["task", "tasks", "flag", "submit", "objective"].contains(verb)
  }

  /// True in a shell that a command started, such as `sudo -i`. Without a terminal it has no prompt.
  private var isInNestedShell: Bool {
    guard let prompt = stage.foreground.shellPrompt else { return false }
    if prompt.isEmpty {
      return !stage.foreground.settings.isTerminal
    }
    return prompt.hasSuffix("# ") || prompt.hasSuffix("$ ")
  }

  /// Ends the exam, grades each task on its cluster's final state, and prints the report.
  mutating func end() {
    saveCurrentCluster()
    for taskIndex in tasks.indices where clocks[taskIndex].isSkipped { clusters[taskIndex] = nil }
    results = tasks.enumerated().map { taskIndex, task in
      guard let cluster = clusters[taskIndex], let start = starts[taskIndex] else {
        return Result(task: task, judgment: nil, diagnoses: [])
      }
      let marks: Judgment = marks(ofTask: taskIndex, in: cluster.value)
      let guards: SharedGuards = task.assignment.guards(from: start, atRest: true)
      return Result(
        task: task, judgment: task.assignment.applying(guards, to: marks),
        diagnoses: diagnoses(ofTask: taskIndex, marks.met))
    }
    report()
  }

  /// The share of all weights that was earned, in thousandths.
  package var share: Int {
    let possible = tasks.reduce(0) { $0 + $1.weight }
    return (results ?? []).reduce(0) { $0 + $1.share * $1.task.weight } / possible
  }

  package var hasPassed: Bool { results != nil && share >= passMark.percent * 10 }

  package var referenceInputs: [String]? {
    tasks.enumerated().flatMap { ["task \($0.offset + 1)"] + $0.element.assignment.solution }
      + ["submit"]
  }
}

extension Console {
  /// Returns the debugger command that a line starts with, if any. `ssh` and `history` do not
  /// count, because they are real commands too.
  fileprivate func debuggerVerb(in line: String) -> String? {
    let words = line.split(separator: " ").map(String.init)
    guard let first = words.first, !["history", "ssh"].contains(first), shellPrompt == nil,
      Verbs.find(first, words) != nil
    else { return nil }
    return first
  }
}

extension Exam: ExamSession {
  package func submit(answer: SessionInput.Answer) { preconditionFailure("an exam asks nothing") }
}
