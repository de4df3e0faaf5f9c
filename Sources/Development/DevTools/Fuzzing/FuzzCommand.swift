import AppSupport
import ArgumentParser
import Classroom
import DiskReading
import Messages
import Terminal
import Tree

/// `kubestep-dev fuzz`, which `make fuzz` runs. Each target runs in a worker process, so that this
/// process can report a crash or a hang and continue with the next input.
struct FuzzCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fuzz", abstract: localized("Fuzz the parsers and commands.", "对解析器和命令进行模糊测试。"))

  @Option(help: .localized("Number of inputs per target.", "每个测试目标的输入数量。")) var runs = 20_000
  @Option(help: .localized("Time limit per target.", "每个测试目标的时间上限。")) var seconds: Int?
  @Option(help: .localized("Random seed.", "随机种子。")) var seed: UInt64 = 1
  @Option(help: .localized("Corpus of command lines to mutate.", "用于变异的命令语料。", valueName: "file"))
  var seeds = "Tests/Fixtures/lines.txt"
  @Option(help: .localized("Run only this target.", "只运行此测试目标。", valueName: "target")) var only:
    String?
  @Option(
    help: .localized(
      "Time after which an input counts as a hang.", "单个输入超过此时间即视为卡死。", valueName: "seconds"))
  var patience = 20
  @Option(help: .private)
  var worker: String?
  @Option(
    help: .localized("Start at this input number, as shown in a finding.", "从此编号的输入开始（编号见问题报告）。"))
  var first = 0
  @Flag(
    help: .localized(
      "Print each input to standard error before running it.", "运行每个输入之前，先将其输出到标准错误。")) var trace:
    Bool = false

  private static let names = [
    "readers", "lines", "manifests", "numbers", "worlds", "lessons", "transcripts", "keys",
    "frames",
  ]

  mutating func run() throws {
    if let worker { return try work(worker) }
    var findings = 0
    if let only, !Self.names.contains(only) {
      throw ExitError(unknown: Text("target", "测试目标"), only, choices: Self.names)
    }
    for name in Self.names where only == nil || only == name { findings += try supervise(name) }
    guard findings == 0 else { throw ExitError(status: 1) }
  }

  private func kind(_ name: String) throws -> FuzzTarget? {
    switch name {
    case "readers": return .readers(seed: seed)
    case "lines":
      let lines = (Disk.read(seeds).text ?? "").split(separator: "\n").map(String.init)
      return .lines(seeds: lines, seed: seed)
    case "manifests": return .manifests(seed: seed)
    case "numbers": return .numbers(seed: seed)
    case "worlds": return .worlds(seed: seed)
    case "lessons": return try .lessons(CourseFiles.find(nil), seed: seed)
    case "transcripts": return .transcripts(seed: seed)
    case "keys": return .keys(seed: seed)
    case "frames": return .frames(seed: seed)
    default: return nil
    }
  }

  // MARK: In the worker

  private func work(_ name: String) throws {
    guard let kind = try kind(name) else { throw ExitError(status: 2) }
    // Exceeding the memory limit crashes the worker, which counts as a finding.
    Limits.limitMemory()
    for number in first..<max(first, runs) {
      Output.write("+\(number)\n")
      if let problem = kind.attempt(kind.input(number)) { Output.write("!\(problem)\n") }
    }
    Output.write("=\n")
  }

  // MARK: In the supervisor

  /// Runs one target, restarting its worker after each crash or hang. Returns the number of
  /// findings.
  private func supervise(_ name: String) throws -> Int {
    guard let kind = try kind(name) else { return 0 }
    // Each input of `numbers` is a whole session, so it gets fewer runs unless it is the only
    // target.
    let count: Int = name == "numbers" && only == nil ? max(1, runs / 100) : runs
    let options = [
      "--runs", String(count), "--seed", String(seed), "--seeds", seeds,
    ]
    let began: ContinuousClock.Instant = .now
    var worker = try FuzzWorker(kind: name, first: first, options: options)
    var current = first
    var findings = 0
    func report(_ problem: String) {
      findings += 1
      let input = kind.input(current)
      let shown = input.utf8.count > 300 ? String(input.prefix(300)) + "…" : input
      Output.write("\(name) \(current): \(problem): \(Value.string(shown).json())\n")
    }
    while .now - began < .seconds(seconds ?? .max) {
      switch worker.next(within: Int32(max(1, min(patience, 1_000_000))) * 1000) {
      case .begins(let number):
        current = number
        if trace { Output.message(Value.string(kind.input(number)).json() + "\n") }
        continue
      case .finding(let problem):
        report(problem)
        continue
      case .done:
        current += 1
        worker.stop()
        Output.write("\(name): \(current - first) inputs, \(findings) findings\n")
        return findings
      case .crashed(let status): report("crashed (\(status))")
      case .silent: report("hung for \(patience) s")
      }
      worker.stop()
      current += 1
      worker = try FuzzWorker(kind: name, first: current, options: options)
    }
    worker.stop()
    Output.write("\(name): \(current - first) inputs, \(findings) findings\n")
    return findings
  }
}
