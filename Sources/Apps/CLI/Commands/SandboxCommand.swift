import AppSupport
import ArgumentParser
import Cluster
import Console
import DiskReading
import Driver
import LessonContent
import Lessons
import LiveView
import Messages
import Scoring
import Terminal
import TerminalUI
import TranscriptFormat
import Tree

/// The version that `--version` and every recording name.
let engineVersion = Engine.version

/// `kubestep sandbox`: a world without a lesson.
struct SandboxCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "sandbox",
    abstract: localized("Experiment with a cluster outside of a lesson.", "打开沙箱，自由操作模拟集群。"),
    discussion: localized(
      "Runs the commands given with -c. Without -c, reads commands from standard input or the interactive prompt. The exit code is that of the last command.",
      "运行 -c 指定的命令；未指定 -c 时，从标准输入或交互式提示符读取命令。退出码取自最后一条命令。"))

  @Option(
    help: .localized(
      "Name of a built-in world, or path to a world file or a lesson.", "内置环境的名称，或环境文件、课程的路径。"))
  var world: String?
  @Option(
    help: .localized(
      "Use a cluster of this many nodes (1 to 5000) instead of --world.",
      "使用指定节点数（1 到 5000）的集群，取代 --world。")) var nodes: Int?
  @Option(
    help: .localized(
      "Kubernetes release to simulate, from \(Release.defaultRelease.name) to \(Release.newest.name). Default: the world file's, else \(Release.newest.name).",
      "要模拟的 Kubernetes 版本，从 \(Release.defaultRelease.name) 到 \(Release.newest.name)。默认使用环境文件的版本；没有环境文件时，为 \(Release.newest.name)。",
      valueName: "1.N")) var kubernetes: String?
  @Option(help: .localized("Random seed.", "随机种子。")) var seed: UInt64?
  @Option(help: .record) var record: String?
  @Flag(
    help: .localized(
      "Resume your last sandbox, including its history. This is the default on a terminal.",
      "恢复上次的沙箱及其历史。在终端中默认如此。"))
  var resume = false
  @Flag(help: .localized("Start a new sandbox instead of resuming the last one.", "新建沙箱，不恢复上次的沙箱。"))
  var fresh = false
  @Flag(
    help: .localized(
      "Do not wait for the cluster to settle after a command. Use step and continue to advance time.",
      "命令结束后不等待集群稳定；用 step 和 continue 推进时间。"))
  var manual = false
  @Flag(
    help: .localized(
      "Print one JSON object per command, with the keys line, out, err, exit and, if there are any, notes.",
      "每条命令输出一个 JSON 对象，包含 line、out、err 和 exit，有提示时还包含 notes。")) var json = false
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @OptionGroup var view: ViewOptions
  @Option(
    name: .customShort("c"),
    help: .localized("Command to run. Can be repeated.", "要运行的命令，可多次指定。", valueName: "line"))
  var lines: [String] = []

  mutating func run() throws {
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    guard !resume || !fresh else {
      throw ExitError(Text("--resume cannot be combined with --fresh", "--resume 不能与 --fresh 同时使用"))
    }
    try reading.apply()
    let profile = TerminalProfile.current()
    let isSaved = lines.isEmpty && profile.isInputTerminal && !json
    let language = try Languages.chosen(lang)
    let world: Admitted<LessonStart> = try chosenWorld(isInteractive: isSaved)
    let setup: WorldSetup = world.content.setup
    try view.start(language)
    var settings = SessionSettings(profile, language)
    if json { settings.isTerminal = false }
    var start = SessionStart(
      kind: .sandbox, setup: ["manual": .bool(manual)], settings: settings,
      seed: setup.seed)
    start.embed(world)
    let opener = TerminalOpener(
      start, SessionFactory(lessons: nil), profile,
      progress: isSaved || resume ? ProgressFiles() : nil,
      record: record)
    let opened: TerminalOpener.Opened = try open(opener)
    let driver: TerminalDriver = opened.driver
    if let note = opened.note { CLIMessages.message(note[language] + "\n") }
    for problem in world.content.objectProblems + driver.session.console.findings.setupProblems {
      CLIMessages.warn(Text("the world's setup is incomplete: \(problem)", "环境准备不完整：\(problem)"))
    }
    driver.frontEnd.viewFeed.show(driver.session)
    if json { throw ExitError(status: JSONLines.run(lines, driver)) }
    if lines.isEmpty {
      if opened.isResumed || profile.isInputTerminal {
        let text: String =
          opened.isResumed
          ? welcomeBack(opened, language)
          : SandboxGreeting(setup, driver.session.console.world).text[language]
        Output.write(CLIMessages.laidOut(text, columns: profile.columns))
      }
      throw ExitError(status: driver.run(historyName: "sandbox.history", suggestsHistory: true))
    }
    for line in lines where driver.runCommand(in: line) == nil { driver.take(line) }
    let status = driver.end()
    if profile.isInputTerminal { LiveView.waitBeforeExit() }
    throw ExitError(status: status)
  }

  @MainActor private func open(_ opener: TerminalOpener) throws -> TerminalOpener.Opened {
    if resume { return try resumeLast(opener) }
    // With options that describe a world, only a sandbox of that world is meant.
    let isPlain: Bool = world == nil && nodes == nil && kubernetes == nil && seed == nil && !manual
    let isRequested = { (saved: SessionStart) -> Bool in
      isPlain || ["world", "manual"].allSatisfy { saved.setup[$0] == opener.start.setup[$0] }
    }
    if fresh { return try opener.restart(abandoning: isRequested) }
    // Resuming would copy the earlier history into a file that may be shared.
    guard record == nil else { return try opener.begin() }
    // A second window gets a sandbox of its own.
    let isInUse: Bool =
      opener.attempts.first { $0.transcript.start.map(isRequested) == true }?.isInUse == true
    return try (isInUse ? nil : opener.resume(accepts: isRequested)) ?? opener.begin()
  }

  @MainActor private func resumeLast(_ opener: TerminalOpener) throws -> TerminalOpener.Opened {
    if world != nil || nodes != nil || seed != nil || manual {
      CLIMessages.message(
        localized(
          "kubestep: --world, --nodes, --seed and --manual have no effect with --resume\n",
          "kubestep：使用 --resume 时，--world、--nodes、--seed 和 --manual 不起作用\n"))
    }
    if kubernetes != nil {
      CLIMessages.message(
        localized(
          "kubestep: --kubernetes has no effect with --resume\n",
          "kubestep：使用 --resume 时，--kubernetes 不起作用\n"))
    }
    guard let opened = try opener.resume() else {
      throw ExitError(
        Text(
          "there is no sandbox to resume; only interactive sessions are saved",
          "没有可恢复的沙箱；只有交互式会话才会保存"))
    }
    return opened
  }

  @MainActor private func welcomeBack(_ opened: TerminalOpener.Opened, _ language: Language)
    -> String
  {
    let count: Int = opened.driver.session.eventCount
    let state = Text(
      "Your last sandbox, as you left it: \(count) events have happened. undo and back go into its past.\n",
      "这是你上次离开时的沙箱，已发生 \(count) 个事件。可用 undo 和 back 回到过去。\n")
    let advice = Text("To start over, quit and add --fresh.\n", "如需从头开始，请退出后加上 --fresh。\n")
    // An open incident has no past to go into, and shows its alert instead.
    let showsState: Bool = opened.note == nil && !opened.driver.session.console.settings.hidesCauses
    return (showsState ? state[language] : "") + advice[language]
  }

  /// Returns the world that `--world`, `--nodes`, `--kubernetes` and `--seed` describe.
  private func chosenWorld(isInteractive: Bool) throws -> Admitted<LessonStart> {
    var start = Admitted<LessonStart>(builtIn: .standard)
    var release: Release = .newest
    if let world {
      if let known = Worlds.named(world) {
        start = Admitted(builtIn: known)
      } else {
        start = try ReadPolicy.world(at: world, isRecorded: isInteractive || record != nil)
        release = start.content.setup.release
      }
    }
    if let nodes {
      guard (1...5_000).contains(nodes) else {
        throw ExitError(option: "--nodes", outside: 1...5_000)
      }
      start = Admitted(builtIn: .numbered(nodes))
    }
    if let kubernetes {
      guard let named = Release(named: kubernetes) else {
        throw ExitError(
          Text(
            "--kubernetes must be one of \(Release.supportedNames)",
            "--kubernetes 必须是以下版本之一：\(Release.supportedNames)"))
      }
      release = named
    }
    start.use(release)
    if let seed { start.use(seed: seed) }
    return start
  }
}
