import Application
import FoundationEssentials
import Glibc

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
      var ready = pollfd(fd: process.output, events: Int16(POLLIN), revents: 0)
      let count = poll(&ready, 1, limit)
      if count == 0 { return .silent }
      if count > 0, !process.receive() {
        let status = process.end(isKilled: false).status
        let signal = status & 0x7F
        return .crashed(signal == 0 ? (status >> 8) & 0xFF : signal)
      }
    }
  }

  func stop() { process.end(isKilled: true) }
}
