import Cluster
import Simulation

// `watch [-n SECONDS] COMMAND…` repeats a command (procps' watch.c).
extension Interpretation {
  /// `watch` ends after this many milliseconds without new output: Ctrl-C cannot be pressed in model time.
  private static let patience: Int64 = 60_000

  mutating func watch(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    var (interval, hasTitle, endsAtChange): (Int64, Bool, Bool) = (2_000, true, false)
    var rest = arguments[...]
    while let option = rest.first, option.hasPrefix("-") {
      rest.removeFirst()
      switch option {
      case "-t", "--no-title": hasTitle = false
      case "-g", "--chgexit": endsAtChange = true
      case _ where option.hasPrefix("-n") || option.hasPrefix("--interval"):
        let value = option.drop { !$0.isNumber }
        let word = value.isEmpty ? rest.popFirst() ?? "" : String(value)
        guard let time = Self.milliseconds(word) else {
          throw .exit(1, "watch: failed to parse argument: '\(word)'")
        }
        interval = max(100, min(time, Self.patience))
      default: break
      }
    }
    guard !rest.isEmpty else { throw .exit(1, "Usage:\n watch [options] command") }
    let line = rest.joined(separator: " ")
    var last: String?
    var quiet: Int64 = 0
    while quiet < Self.patience {
      let text = try output(of: line, frame, &system)
      let core = Self.ageless(text)
      if core == last {
        quiet += interval
      } else {
        if hasTitle {
          system.print("Every \(interval / 1000).\(interval / 100 % 10)s: \(line)\n")
        }
        system.print(text)
        if last != nil, endsAtChange { return .next }
        (last, quiet) = (core, 0)
      }
      rounds = 0
      try system.sleep(Milliseconds(interval))
    }
    return .next
  }

  /// The output of a command line, including its errors.
  private mutating func output(
    of line: String, _ frame: Frame, _ system: inout System
  ) throws(Halt) -> String {
    system.beginCapture()
    let balance = balance(system)
    let visible = system.enterSubshell()
    defer { system.visibleRunning = visible }
    do throws(Halt) {
      _ = try runScript("{ \(line)\n} 2>&1", frame, &system)
      return system.endCapture()
    } catch {
      restore(balance, &system)
      let text = system.endCapture()
      guard case .exit(_, let message) = error else { throw error }
      return text + message
    }
  }

  /// A text with its ages removed: `5s`, `2m30s`.
  private static func ageless(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      line.split(separator: " ").filter { word in
        !("smhd".contains(word.last ?? " ")
          && word.allSatisfy { $0.isNumber || "smhd".contains($0) })
      }
      .joined(separator: " ")
    }
    .joined(separator: "\n")
  }
}
