import AppSupport
import DiskReading
import LessonContent
import LessonProofs
import Platform
import Terminal

/// Proves several parts of the course at once, each in a process of its own: no part depends on another.
struct Proving {
  /// A lesson's ID, a question's ID or `practice`, and the folder of its course.
  struct Target {
    let name: String
    let folder: String
    /// The number of processes that share the work.
    var shardCount: Int = 1

    /// Divides a large set of questions and tasks among processes; twice as many as run at a time even out their ends.
    var sharded: Target {
      guard name == "practice", Proving.width > 1,
        let files = try? CourseFiles.find(folder), let practice = try? Practice(files),
        let course = try? CourseFiles.course(files), course.find(name) == nil
      else { return self }
      var target = self
      let size = practice.questions.count + practice.tasks.count
      target.shardCount = max(1, min(2 * Proving.width, size / 20))
      return target
    }
  }

  let targets: [Target]
  let options: [String]

  /// The number of processes that run at a time.
  static var width: Int { CurrentProcess.processorCount }

  private struct Part {
    let place: Int
    let shard: Int
    let process: ChildProcess
    var text = ""
  }

  /// Writes each proof when it is ready, in the order of the targets; gives back the worst exit status.
  func run(writing write: (String) -> Void = { Output.write($0) }) throws -> Int32 {
    var running: [Part] = []
    defer { for part in running { part.process.end(isKilled: true) } }
    var waiting = targets.indices.flatMap { place in
      (0..<targets[place].shardCount).map { (place: place, shard: $0) }
    }[...]
    var outputs = targets.map { [String?](repeating: nil, count: $0.shardCount) }
    var written = 0
    var worst = Int32(0)
    while written < targets.count {
      while running.count < Self.width, let (place, shard) = waiting.popFirst() {
        let target = targets[place]
        let share = target.shardCount > 1 ? ["--shard=\(shard)/\(target.shardCount)"] : []
        let arguments =
          ["check", "--worker", "--lessons=" + target.folder] + options + share + [
            "--", target.name,
          ]
        running.append(Part(place: place, shard: shard, process: try ChildProcess(arguments)))
      }
      let isReady: [Bool] = FileDescriptor.poll(running.map(\.process.output), milliseconds: -1)
      for place in running.indices.reversed() where isReady[place] {
        let isOpen = running[place].process.receive()
        while let line = running[place].process.nextLine() { running[place].text += line + "\n" }
        if isOpen { continue }
        let part = running.remove(at: place)
        let status = part.process.end(isKilled: false)
        let hasExited = status.signal == 0
        worst = max(worst, hasExited ? status.exitCode : 1)
        let reason =
          hasExited
          ? localized("the check exited with code ", "检查异常结束，退出码 ") + String(status.exitCode)
          : localized("the check was killed by signal ", "检查被终止，信号 ") + String(status.signal)
        outputs[part.place][part.shard] =
          part.text.isEmpty
          ? "FAIL  \(targets[part.place].name): \(reason)\n"
          : part.text
      }
      while written < targets.count, !outputs[written].contains(nil) {
        write(Self.report(from: outputs[written].compactMap { $0 }))
        written += 1
      }
    }
    return worst
  }

  /// One report from the outputs of a target's processes. A shard that failed to finish has a message instead of JSON.
  private static func report(from outputs: [String]) -> String {
    CheckReport(merging: outputs)?.text ?? outputs.filter { !$0.hasPrefix("{") }.joined()
  }
}
