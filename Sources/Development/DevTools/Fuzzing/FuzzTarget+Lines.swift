import Cluster
import Console
import Snapshots
import Timeline

extension FuzzTarget {
  /// Fuzzes command lines in a small cluster with a workload. Each line must be deterministic, and
  /// a rejected line must change nothing. The character U+0001 separates the lines of one input.
  static func lines(seeds: [String], seed: UInt64) -> FuzzTarget {
    let base = consoleWithWorkload()
    return FuzzTarget(
      "lines", extremes: ExtremeLines.count, seed: seed, extreme: ExtremeLines.line,
      random: { mutator in
        (0...mutator.below(4)).map { _ in
          switch mutator.below(3) {
          case 0: mutator.next()
          case 1: LineGrammar.line(&mutator)
          default: seeds.isEmpty ? "where" : mutator.pick(seeds)
          }
        }.joined(separator: "\u{1}")
      }, seeds: seeds + LineGrammar.prompt,
      attempt: { text in
        var first = base
        var second = base
        for line in text.split(separator: "\u{1}").map(String.init) {
          if let problem = Self.attempt(line, &first, &second) { return problem }
        }
        return nil
      })
  }

  private static func consoleWithWorkload() -> Console {
    var console = Console(.standard)
    for line in [
      "kubectl create deployment web --image=nginx:1.25 --replicas=2",
      "kubectl expose deployment web --port=80",
    ] { _ = console.run(line) { _ in (nil, "") } }
    return console
  }

  /// Runs a line and returns its outcome. A line that takes too long is interrupted, as by Ctrl-C,
  /// which must always stop it.
  private static func type(_ line: String, _ console: inout Console) -> Outcome {
    console.submit(line)
    var isOver = false
    loop: for _ in 0..<pollLimit {
      switch console.advance(events: 500) {
      case .running, .longWait, .cutOff: continue
      case .finished:
        isOver = true
        break loop
      case .wantsFile(let path):
        console.supply(file: path, nil, problem: "no such file or directory")
      case .wantsEdit: console.supply(edited: nil, problem: "")
      }
    }
    if !isOver { console.interrupt() }
    let printed = console.drain()
    return Outcome(
      out: printed.filter { !$0.isError }.map(\.text).joined(),
      err: printed.filter(\.isError).map(\.text).joined(), exit: console.exit)
  }

  /// The number of keyboard polls before Ctrl-C is pressed.
  private static let pollLimit = 60

  /// Runs a line on two identical consoles. Returns the problem, or nil if there is none.
  private static func attempt(
    _ line: String, _ first: inout Console, _ second: inout Console
  ) -> String? {
    let before = first
    let outcome = type(line, &first)
    // The prompt must still work after any line.
    if type("true", &first).exit != 0, first.world.reader == nil {
      return "the prompt does not go on"
    }
    // Skip the second run of an expensive line.
    if line.utf8.count > 1_000 || first.world.totalEffort - before.world.totalEffort > 1_000_000 {
      return nil
    }
    let again = type(line, &second)
    _ = type("true", &second)
    if again != outcome || first.digest() != second.digest() {
      return "it came out differently the second time"
    }
    let isSimple = !line.contains { ";&|$`\n>".contains($0) }
    if isSimple, outcome.exit != 0, outcome.out.isEmpty, outcome.err.hasPrefix("error:"),
      !first.timeline.isInPast, first.digest() != digest(idle: before)
    {
      return "it was refused, and yet something changed"
    }
    return nil
  }

  /// The world's digest after two no-op lines. They take as much simulated time as a rejected line
  /// and its `true`, so the same background events happen.
  private static func digest(idle console: Console) -> String {
    var console = console
    for _ in 0..<2 { _ = type("true", &console) }
    return console.digest()
  }
}
