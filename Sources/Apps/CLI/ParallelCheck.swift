import AppSupport
import DiskReading
import LessonContent
import LessonProofs
import Platform
import Terminal

/// Checks independent parts of a course in parallel, each in a `kubestep check` worker process.
struct ParallelCheck {
  /// A lesson's ID, a question's ID or `practice`, and the folder of its course.
  struct Target {
    let name: String
    let folder: String
    /// The number of processes that share the work.
    var shardCount: Int = 1

    /// This target with a large question bank divided into shards. Up to twice as many shards as
    /// workers are used, so that the workers finish at about the same time.
    var sharded: Target {
      guard name == "practice", ParallelCheck.maximumWorkers > 1,
        let files = try? CourseFiles.find(folder), let practice = try? Practice(files),
        let course = try? CourseFiles.course(files), course.find(name) == nil
      else { return self }
      var target = self
      let size = practice.questions.count + practice.tasks.count
      target.shardCount = max(1, min(2 * ParallelCheck.maximumWorkers, size / 20))
      return target
    }
  }

  let targets: [Target]
  let options: [String]

  /// The number of processes that run at a time.
  static var maximumWorkers: Int { CurrentProcess.processorCount }

  private struct Worker {
    let targetIndex: Int
    let shard: Int
    let process: ChildProcess
    var text = ""
  }

  /// Writes each target's report when it is ready, in the order of the targets. Returns the highest
  /// exit code.
  func run(writing write: (String) -> Void = { Output.write($0) }) throws -> Int32 {
    var running: [Worker] = []
    defer { for worker in running { worker.process.end(isKilled: true) } }
    var waiting = targets.indices.flatMap { targetIndex in
      (0..<targets[targetIndex].shardCount).map { (targetIndex: targetIndex, shard: $0) }
    }[...]
    var outputs = targets.map { [String?](repeating: nil, count: $0.shardCount) }
    var written = 0
    var worstStatus = Int32(0)
    while written < targets.count {
      while running.count < Self.maximumWorkers, let (targetIndex, shard) = waiting.popFirst() {
        let target = targets[targetIndex]
        let shardOption = target.shardCount > 1 ? ["--shard=\(shard)/\(target.shardCount)"] : []
        let arguments =
          ["check", "--worker", "--lessons=" + target.folder] + options + shardOption + [
            "--", target.name,
          ]
        running.append(
          Worker(targetIndex: targetIndex, shard: shard, process: try ChildProcess(arguments)))
      }
      let isReady: [Bool] = FileDescriptor.poll(running.map(\.process.output), milliseconds: -1)
      for index in running.indices.reversed() where isReady[index] {
        let isOpen = running[index].process.receive()
        while let line = running[index].process.nextLine() { running[index].text += line + "\n" }
        if isOpen { continue }
        let worker = running.remove(at: index)
        let status = worker.process.end(isKilled: false)
        let hasExited = status.signal == 0
        worstStatus = max(worstStatus, hasExited ? status.exitCode : 1)
        let reason =
          hasExited
          ? localized("the check exited with code ", "检查异常结束，退出码 ") + String(status.exitCode)
          : localized("the check was killed by signal ", "检查被终止，信号 ") + String(status.signal)
        outputs[worker.targetIndex][worker.shard] =
          worker.text.isEmpty
          ? "FAIL  \(targets[worker.targetIndex].name): \(reason)\n"
          : worker.text
      }
      while written < targets.count, !outputs[written].contains(nil) {
        write(Self.report(from: outputs[written].compactMap { $0 }))
        written += 1
      }
    }
    return worstStatus
  }

  /// Merges the outputs of a target's workers into one report. A shard that failed to finish has an
  /// error message instead of JSON.
  private static func report(from outputs: [String]) -> String {
    CheckReport(merging: outputs)?.text ?? outputs.filter { !$0.hasPrefix("{") }.joined()
  }
}
