import Simulation

/// Typed input for processes, and processes that are attached to the output of a container's main process.
enum ProcessAttachments {
  /// Gives a program the line that it waits for, or the end of its input; false where it waits for none.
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
    // Without a cause in the world, what follows is led back to the line.
    env.scheduleResume(of: pid, cause: cause)
    return true
  }

  /// True when a program only waits for a watch's next event or for another program's output. Waiting for a container's
  /// shell to run a typed line does not count: that line is expected to finish.
  static func isWatching(_ pid: Int, _ env: some ProcessLifecycleEnvironment) -> Bool {
    switch env.processes[pid].tape.pending {
    case .nextEvent?, .fileChange?: true
    case .store(let query)?: query.isWatch
    case .attach(let other, _, _)?: !env.processes[other].isConversing
    // A container's server ends when somebody ends it.
    case .docker(.wait(let id), let host)?:
      !env.servers(at: .container(node: host, pod: "", name: id)).isEmpty
    default: false
    }
  }

  /// The news that a program waits for; nil while there is none.
  static func attachedNews(of pid: Int, _ env: some ProcessLifecycleEnvironment) -> AttachedNews? {
    guard case .attach(let other, let seen, let forInput)? = env.processes[pid].tape.pending else {
      return nil
    }
    let process = env.processes[other]
    let log = env.runtime.logs[process.context.place]
    // A run that is over may have been followed by another, whose log is in its place.
    let isCurrent = env.runtime.mainProcesses[process.context.place] == other || !process.isRunning
    let pieces = isCurrent ? Array((log?.current ?? PagedArray()).dropFirst(seen)) : []
    let prompt = process.isRunning ? process.inputPrompt : nil
    guard !pieces.isEmpty || !process.isRunning || forInput && prompt != nil else { return nil }
    return AttachedNews(pieces: pieces, prompt: prompt, isOver: !process.isRunning)
  }

  /// Answers those that wait for news of a program which has just run; where it has ended, nobody types for it any more.
  static func notify(
    attachedTo other: Int, cause: EventID?, _ env: inout some ProcessLifecycleEnvironment
  ) {
    env.attachments = env.attachments.filter { env.processes[$0.pid].isRunning }
    for pid in env.attachments.lazy.filter({ $0.other == other }).map(\.pid) {
      if let news = attachedNews(of: pid, env) {
        env.processes[pid].tape.resolve(.attached(news))
        env.scheduleResume(of: pid, cause: cause)
      } else if !env.processes[other].isRunning {
        supply(input: nil, to: pid, cause: cause, &env)
      }
    }
  }
}
