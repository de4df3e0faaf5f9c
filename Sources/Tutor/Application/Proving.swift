import FoundationEssentials
import Glibc
import Terminal

/// Proves several parts of the course at once, each in a process of its own: no part depends on another.
struct Proving {
  /// A lesson's ID, a question's ID or `practice`, and the folder of its course.
  struct Target {
    let name: String
    let folder: String
  }

  let targets: [Target]
  let options: [String]

  private struct Part {
    let place: Int
    let process: ChildProcess
    var text = ""
  }

  /// Writes each proof when it is ready, in the order of the targets; gives back the worst exit status.
  func run() throws -> Int32 {
    var running: [Part] = []
    defer { for part in running { part.process.end(isKilled: true) } }
    var ready: [Int: String] = [:]
    var (started, written, worst) = (0, 0, Int32(0))
    while written < targets.count {
      while running.count < ProcessInfo.processInfo.activeProcessorCount, started < targets.count {
        let target = targets[started]
        let arguments = ["check", "--lessons=" + target.folder] + options + ["--", target.name]
        running.append(
          Part(place: started, process: try ChildProcess(arguments)))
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
        let reason =
          hasExited
          ? localized("the check exited with code ", "检查异常结束，退出码 ") + String(status >> 8 & 0xFF)
          : localized("the check was killed by signal ", "检查被终止，信号 ") + String(status & 0x7F)
        ready[part.place] =
          part.text.isEmpty
          ? "FAIL  \(targets[part.place].name): \(reason)\n"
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
