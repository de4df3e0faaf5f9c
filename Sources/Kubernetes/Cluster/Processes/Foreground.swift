import Messages
import Simulation

/// Messages about commands that would occupy a real terminal until Ctrl-C.
package enum Foreground {
  /// The message for such a command when the simulation ends it early.
  package static let notice = Text(
    "(On a real machine this command keeps running until you press Ctrl-C. Here the prompt returns, and its later output is not shown.)\n",
    "（在真实的机器上，这条命令会一直运行，按 Ctrl-C 才会停止。这里直接回到提示符，不再显示它之后的输出。）\n")

  package static let emptyCapture = Text(
    "(tcpdump saw no matching packets and was stopped. The real one waits until you press Ctrl-C. Add & to run it in the background, then send the traffic. In a container's shell, also redirect its output to a file.)\n",
    "（tcpdump 没有抓到匹配的数据包，已停止。真实的 tcpdump 会一直等待，按 Ctrl-C 才会停止。请在命令末尾加上 & 让它在后台运行，再发送流量。在容器的 shell 中，还需要把输出重定向到文件。）\n"
  )
}

extension System {
  /// Tells the user that a command exits where the real one would keep following its output. The
  /// message ignores redirections.
  package mutating func stopFollowing(saying notice: Text = Foreground.notice) {
    // Under `timeout`, the real command would not run forever either.
    guard deadline == nil else { return }
    if world.process(pid)?.role == .typed {
      return write(notice[context.language].bytes, to: .screen(.error))
    }
    guard interactiveShellDepth > 0 else { return }
    // An attached shell uses its client's language. The text is recorded because the client may change.
    let client: Int? = world.attachments.last { $0.other == pid }?.pid
    let text: String? = client.flatMap { world.process($0) }.map { notice[$0.context.language] }
    if case .text(let recorded?) = tape.perform(at: { .text(text) }) {
      write(recorded.bytes, to: .screen(.error))
    }
  }

  /// True for a typed command without a timeout.
  package var holdsPrompt: Bool { deadline == nil && world.process(pid)?.role == .typed }

  /// True when standard output is a terminal, not a pipe or a file.
  package var printsToTerminal: Bool {
    if case .screen = outputSink { context.isTerminal } else { false }
  }
}

// Tells the console what a foreground command waits for, so that it can decide when to return to the
// prompt. `tape.pending` is the call that a process waits for. An attached client, such as
// `kubectl run -it`, relays the input and output of a container's main process (`other`).
extension World {
  /// The ID of the container shell whose next prompt an attached client waits for.
  package func attachedShell(of pid: Int) -> Int? {
    guard case .attach(let other, seen: _, forInput: true)? = processes[pid].tape.pending,
      processes[other].isInteractiveShell
    else { return nil }
    return other
  }

  /// True when a client waits for a container's shell, or is about to relay its output.
  package func hasAttachedToShell(_ pid: Int) -> Bool {
    guard processes[pid].tape.pending == nil else { return attachedShell(of: pid) != nil }
    return processes[pid].hasReadInput
      && attachments.contains { $0.pid == pid && processes[$0.other].isInteractiveShell }
  }

  /// True when a process runs an interactive shell in a container.
  package func isContainerShell(_ pid: Int) -> Bool {
    if case .container = processes[pid].place { processes[pid].isInteractiveShell } else { false }
  }

  /// True for `docker compose watch` and `up --watch`, which act on files that later commands change.
  package func syncsFiles(_ pid: Int) -> Bool {
    guard case .fileChange? = processes[pid].tape.pending else { return false }
    return processes[pid].running.contains { $0.words.first?.contains("docker") == true }
  }

  /// True if the running command's result matters after it: its output goes to a file, or another
  /// command would follow it, as in a list or a pipeline.
  package func isResultAwaited(of pid: Int) -> Bool {
    if processes[pid].writesToFile { return true }
    return [0, 1].contains { (status: Int32) in
      var copy: World = self
      copy.interruptCommand(
        pid, with: .stopped(status), cause: processes[pid].startedBy ?? EventID(0))
      return copy.processes[pid].commandStartedAt != processes[pid].commandStartedAt
    }
  }

  /// True when a program reads a watch of the API server or etcd, which it can stop without ending its line.
  package func canStopWatch(_ pid: Int) -> Bool {
    if case .store(let query)? = processes[pid].tape.pending { return query.isWatch }
    return processes[pid].watchPurpose != nil
  }

  /// Interrupts the command that reads a watch. Its shell continues.
  package mutating func stopWatch(_ pid: Int) {
    guard canStopWatch(pid) else { return }
    closeWatches(of: pid)
    interruptCommand(pid, with: .stopped(130), cause: processes[pid].startedBy ?? EventID(0))
  }
}
