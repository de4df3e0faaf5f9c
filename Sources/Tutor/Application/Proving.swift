import FoundationEssentials
import Glibc
import Terminal

/// Proves several parts of the course at once, each in a process of its own: no part depends on another.
struct Proving {
  /// The arguments of `kubestep check`: lesson ids, or `practice`.
  let names: [String]
  let options: [String]

  private struct Part {
    let place: Int
    let process: ChildProcess
    var text = ""
  }

  /// Writes each proof when it is ready, in the order of the names; gives back the worst exit status.
  func run() throws -> Int32 {
    var running: [Part] = []
    defer { for part in running { part.process.end(isKilled: true) } }
    var ready: [Int: String] = [:]
    var (started, written, worst) = (0, 0, Int32(0))
    while written < names.count {
      while running.count < ProcessInfo.processInfo.activeProcessorCount, started < names.count {
        running.append(
          Part(place: started, process: try ChildProcess(["check", names[started]] + options)))
        started += 1
      }
      var ends = running.map { pollfd(fd: $0.process.output, events: Int16(POLLIN), revents: 0) }
      _ = poll(&ends, nfds_t(ends.count), -1)
      for place in running.indices.reversed() where ends[place].revents != 0 {
        let isOpen = running[place].process.receive()
        while let line = running[place].process.nextLine() { running[place].text += line + "\n" }
        if isOpen { continue }
        let part = running.remove(at: place)
        let status = part.process.end(isKilled: false).status
        let hasExited = status & 0x7F == 0
        worst = max(worst, hasExited ? status >> 8 & 0xFF : 1)
        ready[part.place] =
          part.text.isEmpty
          ? "FAIL  \(names[part.place]): its proof ended with \(hasExited ? "status \(status >> 8 & 0xFF)" : "signal \(status & 0x7F)")\n"
          : part.text
      }
      while let text = ready.removeValue(forKey: written) {
        Output.write(text)
        written += 1
      }
    }
    return worst
  }
}
