import Cluster
import Containers
import Simulation

/// Connects the client's standard streams to a container's main process, for commands such as
/// `docker run` and `docker attach`.
///
/// The main process is a simulated program. `System.attached` waits until it prints, asks for input
/// (a `prompt`) or exits, and `System.feed` gives it input, with nil for end of file.
struct DockerAttachment {
  let container: DockerContainer
  let isInteractive: Bool
  let hasTerminal: Bool
  /// True when signals sent to the docker client are forwarded to the container.
  var forwardsSignals = true
  /// The position in the log before attaching. Earlier lines are skipped.
  var logStart: Int = 0
  /// When the client attached, if the process was already running. Earlier output is skipped.
  var attachedAt: Instant?

  /// True when the program waits for all of the client's input; see `DockerClient.openPipe`.
  var isPiped: Bool = false

  private static let unreadInput: String = "input piped to a server or an interpreter"

  /// Relays input and output until the process exits, and returns its exit code. With `--rm`, the
  /// container may already be gone by then.
  func run(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    if isInteractive { try docker.system.readInputToEnd() }
    let place = docker.system.place(of: container)
    if forwardsSignals { _ = try docker.try(.attach(container.id, .signal)) }
    guard let program = docker.system.mainProgram(of: place) else {
      if isInteractive, !docker.input.isEmpty { docker.report(feature: Self.unreadInput) }
      return try follow(place, &docker)
    }
    let readsKeyboard = isInteractive && docker.system.context.isInteractive && docker.input.isEmpty
    var pipedInput = ClientInput(isInteractive ? docker.input : [])
    // The count of output pieces shown so far. A command that waits resumes by running again from
    // its start, so the loop saves its state to skip the iterations that have finished.
    var seen = isPiped ? program.printed : 0
    var loop: NestedLoop? = docker.system.enterNestedLoop()
    if let saved = loop?.state as? (Int, ClientInput) { (seen, pipedInput) = saved }
    while true {
      docker.system.save((seen, pipedInput), in: &loop)
      let update = try docker.system.attached(
        to: program.pid, seen: seen, forInput: readsKeyboard || !pipedInput.isEmpty || isInteractive
      )
      for piece in update.pieces where attachedAt.map({ piece.at > $0 }) ?? true {
        let isOutput = piece.stream == .output || hasTerminal
        docker.system.write(
          piece.text.bytes, to: isOutput ? docker.system.outputSink : docker.system.errorSink)
      }
      seen = update.seen
      // Without a recorded exit status, report an interruption (128 + SIGINT).
      if update.isOver { return try docker.system.end(of: program.pid)?.status ?? 130 }
      guard let prompt = update.prompt else { continue }
      if let line = pipedInput.next(for: prompt) {
        try docker.system.feed(line, to: program.pid)
      } else if readsKeyboard, prompt != System.pipePrompt {
        try docker.system.feed(try docker.system.readLine(prompt: prompt), to: program.pid)
      } else {
        try docker.system.feed(nil, to: program.pid)
      }
    }
  }

  /// Prints the log and waits for the container to exit. This handles a container with no process
  /// to attach to: it runs a built-in server, which reads no input, or it has already exited.
  private func follow(
    _ place: ProcessContext.Place, _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    var seen: Int = logStart
    func show(_ docker: inout DockerClient) throws(Halt) {
      guard docker.system.logRange(at: place).lowerBound <= seen else {
        throw docker.system.refuse(ContainerLog.limit)
      }
      for line in docker.system.log(at: place, after: &seen, isVerbatim: true) {
        let isOutput = line.stream == .output || hasTerminal
        docker.system.write(
          line.text.bytes, to: isOutput ? docker.system.outputSink : docker.system.errorSink)
      }
    }
    try show(&docker)
    try docker.system.awaitInitialization(at: place)
    try show(&docker)
    var status: Int32 = 0
    if case .success(.ended(let code)) = try docker.try(.wait(container.id)) { status = code }
    try show(&docker)
    return status
  }
}

extension DockerClient {
  /// Makes a container that is about to start wait for the client's piped input. Returns false if
  /// there is no input to pass to it.
  mutating func openPipe(to container: DockerContainer) -> Bool {
    guard container.createOptions.isInteractive, !container.isRunning, !input.isEmpty else {
      return false
    }
    system.openPipe(to: system.place(of: container))
    return true
  }
}
