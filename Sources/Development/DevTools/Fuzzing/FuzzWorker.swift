import AppSupport
import Platform

/// The supervisor's handle on a child process that runs inputs in order. A crash or a hang ends
/// only that process.
///
/// The child writes `+NUMBER` before each input, `!PROBLEM` for each finding, and `=` at the end.
struct FuzzWorker {
  enum Message {
    case begins(Int)
    case finding(String)
    case done
    /// The signal or exit code with which the process ended.
    case crashed(Int32)
    /// The process wrote nothing within the timeout.
    case silent
  }

  private let process: ChildProcess

  init(kind: String, first: Int, options: [String]) throws {
    process = try ChildProcess(["fuzz", "--worker", kind, "--first", String(first)] + options)
  }

  /// Waits for the next message, with a timeout in milliseconds.
  func next(within limit: Int32) -> Message {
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
