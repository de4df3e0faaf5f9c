import AppSupport
import Platform

/// A process that tries inputs one after the other: a crash or a hang costs it and nothing else.
///
/// It writes `+` and a number before each input and `!` with what is wrong; whoever started it watches the clock.
struct FuzzWorker {
  enum News {
    case begins(Int)
    case finding(String)
    case done
    /// The signal or status that it ended with.
    case crashed(Int32)
    case silent
  }

  private let process: ChildProcess

  init(kind: String, first: Int, options: [String]) throws {
    process = try ChildProcess(["fuzz", "--worker", kind, "--first", String(first)] + options)
  }

  /// The next news; waits so many milliseconds for it at most.
  func next(within limit: Int32) -> News {
    while true {
      while let line = process.nextLine() {
        switch line.first {
        case "+": return .begins(Int(line.dropFirst()) ?? 0)
        case "!": return .finding(String(line.dropFirst()))
        case "=": return .done
        default: continue
        }
      }
      guard process.output.poll(milliseconds: limit) else { return .silent }
      if !process.receive() {
        let status = process.end(isKilled: false)
        return .crashed(status.signal == 0 ? status.exitCode : status.signal)
      }
    }
  }

  func stop() { process.end(isKilled: true) }
}
