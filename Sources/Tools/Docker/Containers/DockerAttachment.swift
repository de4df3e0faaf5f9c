import Cluster
import Simulation

/// Standard input and output of a container's program, as `docker run` and `docker attach` have them.
struct DockerAttachment {
  let container: DockerContainer
  let isInteractive: Bool
  let hasTerminal: Bool
  /// True when signals sent to the docker client are forwarded to the container.
  var passesSignals = true
  /// The lines that the log had before; they are not shown again.
  var earlierLines: Int = 0
  /// When the client attached to a program that was already running.
  var attachedAt: Instant?

  /// True when the program waits for all of the client's input; see `DockerClient.openPipe`.
  var isPiped: Bool = false

  private static let unreadInput: String = "input piped to a server or an interpreter"

  /// Passes lines and output on until the program ends, and gives back its exit status. The container itself may be gone by
  /// then (`--rm`).
  func run(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let place = docker.system.place(of: container)
    if passesSignals { _ = try docker.try(.attach(container.id, .signal)) }
    guard let program = docker.system.mainProgram(of: place) else {
      if isInteractive, !docker.input.isEmpty { docker.report(feature: Self.unreadInput) }
      return try follow(place, &docker)
    }
    let types = isInteractive && docker.system.context.isInteractive && docker.input.isEmpty
    var given = ClientInput(isInteractive ? docker.input : "")
    var seen = isPiped ? program.printed : 0
    var loop: NestedLoop? = docker.system.enterNestedLoop()
    if let saved = loop?.state as? (Int, ClientInput) { (seen, given) = saved }
    while true {
      docker.system.save((seen, given), in: &loop)
      let news = try docker.system.attached(
        to: program.pid, seen: seen, forInput: types || !given.isEmpty || isInteractive)
      for piece in news.pieces where attachedAt.map({ piece.at > $0 }) ?? true {
        let isOutput = piece.stream == .output || hasTerminal
        docker.system.write(
          piece.text, to: isOutput ? docker.system.outputSink : docker.system.errorSink)
      }
      seen += news.pieces.count
      if news.isOver { return try docker.system.end(of: program.pid)?.status ?? 130 }
      guard let prompt = news.prompt else { continue }
      if let line = given.next(for: prompt) {
        try docker.system.feed(line, to: program.pid)
      } else if types, prompt != System.pipePrompt {
        try docker.system.feed(try docker.system.readLine(prompt: prompt), to: program.pid)
      } else {
        try docker.system.feed(nil, to: program.pid)
      }
    }
  }

  /// A server, which takes no lines, or a program that has ended already: its log is all that there is to see.
  private func follow(
    _ place: ProcessContext.Place, _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    var seen = earlierLines
    func show(_ docker: inout DockerClient) {
      let log = docker.system.log(at: place)
      for line in log.dropFirst(seen) {
        let isOutput = line.stream == .output || hasTerminal
        docker.system.write(
          line.text, to: isOutput ? docker.system.outputSink : docker.system.errorSink)
      }
      seen = log.count
    }
    show(&docker)
    try docker.system.awaitInitialization(at: place)
    show(&docker)
    var status: Int32 = 0
    if case .success(.ended(let code)) = try docker.try(.wait(container.id)) { status = code }
    show(&docker)
    return status
  }
}

extension DockerClient {
  /// Makes a container that is about to start wait for piped input; false if it is to get none.
  mutating func openPipe(to container: DockerContainer) -> Bool {
    guard container.order.isInteractive, !container.isRunning, !input.isEmpty else { return false }
    system.openPipe(to: system.place(of: container))
    return true
  }
}
