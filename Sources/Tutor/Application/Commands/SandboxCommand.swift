import ArgumentParser
import Cluster
import Console
import Resources
import Terminal
import Transcripts
import Tree

/// The version that `--version` and every recording name.
let engineVersion = Engine.version

/// `kubestep sandbox`: a world without a lesson.
struct SandboxCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "sandbox", abstract: "A world without a lesson: type anything.",
    discussion: "Lines come from -c, else from standard input, else from the prompt.")

  @Option(help: "A built-in world, or a world file.") var world: String?
  @Option(help: "So many nodes instead (1 to 5000).") var nodes: Int?
  @Option(help: "The seed of everything random.") var seed: UInt64?
  @Option(help: "Record the session to a file.") var record: String?
  @Flag(help: "Go on with the sandbox that you left last, with its past.") var resume = false
  @Flag(help: "The prompt returns as soon as a command ends; step and continue move time.")
  var manual = false
  @Flag(help: "One JSON object a line: line, out, err, exit.") var json = false
  @Option(help: "en or zh-Hans.") var lang: String?
  @Option(name: .customShort("c"), help: ArgumentHelp("A line to run.", valueName: "line"))
  var lines: [String] = []

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    let profile = TerminalProfile.current()
    let setup = try worldSetup()
    let language = try Languages.chosen(lang)
    LargeHeap.prepare(forNodes: setup.nodes.count)
    var surroundings = Surroundings(profile, language)
    if json { surroundings.isTerminal = false }
    let progress = ProgressFiles()
    let isKept = lines.isEmpty && profile.isInputTerminal && !json
    let start = SessionStart(
      kind: "sandbox", setup: ["world": setup.tree, "manual": .bool(manual)],
      surroundings: surroundings, seed: setup.seed)
    let opening = PracticeOpening(
      factory: SessionFactory(lessons: nil), profile: profile, start: start, record: record)
    let driver =
      try resume
      ? goOn(opening, progress, language) : opening.begin(keeping: isKept ? progress : nil)
    if json { throw Leave(status: JSONLines.run(lines, driver)) }
    if lines.isEmpty {
      if profile.isInputTerminal, !resume {
        let hasPast = isKept && !progress.attempts("sandbox", language).isEmpty
        let text = greeting(setup, language, hasPast: hasPast)
        Output.write(Speech.laidOut(text, columns: profile.columns))
      }
      throw Leave(status: driver.run(historyName: "sandbox.history"))
    }
    for line in lines where !driver.takeCourseVerb(line) { driver.take(line) }
    throw Leave(status: driver.end())
  }

  @MainActor private func goOn(
    _ opening: PracticeOpening, _ progress: ProgressFiles, _ language: Language
  ) throws -> SessionDriver {
    if world != nil || nodes != nil || seed != nil || manual {
      Speech.message(
        localized(
          "kubestep: --world, --nodes, --seed and --manual have no effect with --resume\n",
          "kubestep：使用 --resume 时，--world、--nodes、--seed 和 --manual 不起作用\n"))
    }
    guard let driver = try opening.goOn(progress) else {
      throw Leave(
        status: 2,
        message: Text(
          "kubestep: there is no sandbox to go on with; what is typed in one on a terminal is kept.",
          "kubestep：没有可以继续的沙箱；在终端里输入的内容会自动保留。")[language])
    }
    guard lines.isEmpty, !json else { return driver }
    let count = driver.session.eventCount
    let text = Text(
      "Your last sandbox, as you left it: \(count) events have happened. undo and back go into its past.\n",
      "这是你上次离开时的沙箱，已发生 \(count) 个事件。可用 undo 和 back 回到过去。\n")
    Output.write(Speech.laidOut(text[language], columns: opening.profile.columns))
    return driver
  }

  private func greeting(_ setup: WorldSetup, _ language: Language, hasPast: Bool) -> String {
    greeting(setup, language)
      + (hasPast
        ? Text(
          "The last one can be opened again: kubestep sandbox --resume\n",
          "要继续上次的沙箱：kubestep sandbox --resume\n")[language] : "")
  }

  private func greeting(_ setup: WorldSetup, _ language: Language) -> String {
    guard setup.laboratory == nil else {
      return Text(
        "Two machines with two pods each, and nothing but their network. Try  on pod1 ping -c 1 10.244.2.3,  map,  or help; Ctrl-D leaves.\n",
        "两台机器，各有两个 Pod，只有网络。可以试试 on pod1 ping -c 1 10.244.2.3、map 或 help；Ctrl-D 离开。\n")[language]
    }
    let count = setup.nodes.count
    return Text(
      "A cluster of \(count == 1 ? "one node" : "\(count) nodes"). Type kubectl, or help; Ctrl-D leaves.\n",
      "一个有 \(count) 个节点的集群。输入 kubectl 或 help；Ctrl-D 离开。\n")[language]
  }

  private func worldSetup() throws -> WorldSetup {
    var setup = WorldSetup.standard
    if let world {
      if let known = Worlds.named(world) {
        setup = known
      } else {
        setup = try WorldFiles.read(world)
      }
    }
    if let nodes {
      guard (1...5_000).contains(nodes) else {
        throw Leave(status: 2, message: "kubestep: --nodes takes a number from 1 to 5000")
      }
      setup = .numbered(nodes)
    }
    if let seed { setup.seed = seed }
    return setup
  }
}
