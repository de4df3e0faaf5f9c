import Simulation

/// Delivers typed input to processes, and a container's output to the processes that are attached to
/// it, as in `kubectl attach`. `env` is the `World`, and each entry of `env.attachments` pairs such a
/// client (`pid`) with a container's main process (`other`). `tape.pending` is the call that a
/// process waits for, and `tape.resolve` completes it.
enum ProcessAttachments {
  /// Delivers a line of input, or end of input for nil. Returns false if the process is not
  /// reading.
  @discardableResult
  static func supply(
    input text: String?, to pid: Int, cause: EventID? = nil,
    _ env: inout some ProcessLifecycleEnvironment
  ) -> Bool {
    guard let process = env.process(pid), process.isRunning, process.inputPrompt != nil else {
      return false
    }
    env.processes[pid].tape.resolve(.input(text))
    env.processes[pid].hasReadInput = true
    // Typed input has no cause within the world, so its consequences trace back to that line.
    env.scheduleResume(of: pid, cause: cause)
    return true
  }

  /// True when a program only waits for a watch's next event or for another program's output. Waiting for a container's
  /// shell to run a typed line does not count: that line is expected to finish.
  static func isWatching(_ pid: Int, _ env: some ProcessLifecycleEnvironment) -> Bool {
    switch env.processes[pid].tape.pending {
    case .nextEvent?, .fileChange?, .logChange?: true
    case .store(let query)?: query.isWatch
    case .attach(let other, seen: _, forInput: _)?: !env.processes[other].isInteractiveShell
    // A container's server runs until it is stopped.
    case .docker(.wait(let id), let host)?:
      !env.servers(at: .container(node: host, pod: "", name: id)).isEmpty
    default: false
    }
  }

  /// The update that an attached process waits for; nil if there is none yet.
  static func attachUpdate(of pid: Int, _ env: some ProcessLifecycleEnvironment) -> AttachUpdate? {
    guard case .attach(let other, let seen, let forInput)? = env.processes[pid].tape.pending else {
      return nil
    }
    let process = env.processes[other]
    let log = env.runtime.logs[process.context.place]
    // If the container has restarted, its current log belongs to the new main process.
    let isCurrent = env.runtime.mainProcesses[process.context.place] == other || !process.isRunning
    let pieces = isCurrent ? log?.pieces(after: seen) ?? [] : []
    let prompt = process.isRunning ? process.inputPrompt : nil
    guard !pieces.isEmpty || !process.isRunning || forInput && prompt != nil else { return nil }
    return AttachUpdate(
      pieces: pieces, seen: log?.count ?? seen, prompt: prompt, isOver: !process.isRunning)
  }

  /// Sends the new output or the exit of `other` to the processes that are attached to it. If it
  /// has exited, attached processes that are reading input get end of input.
  static func notify(
    attachedTo other: Int, cause: EventID?, _ env: inout some ProcessLifecycleEnvironment
  ) {
    env.attachments = env.attachments.filter { env.processes[$0.pid].isRunning }
    for pid in env.attachments.lazy.filter({ $0.other == other }).map(\.pid) {
      if let update = attachUpdate(of: pid, env) {
        env.processes[pid].tape.resolve(.attached(update))
        env.scheduleResume(of: pid, cause: cause)
      } else if !env.processes[other].isRunning {
        supply(input: nil, to: pid, cause: cause, &env)
      }
    }
  }
}
