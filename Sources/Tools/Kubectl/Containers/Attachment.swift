import Cluster
import Simulation
import Tree

/// A connection to the standard streams of a container's main process, with or without a TTY
/// (`kubectl/pkg/cmd/attach`). `attach`, `run -i` and `debug -i` use it.
///
/// If the main process is a simulated program such as a shell (`mainProgram`), input and output are
/// relayed. A simulated server has only a log, which is followed instead.
struct Attachment {
  var pod: Value
  let container: String
  let stdin: Bool
  let tty: Bool
  let isQuiet: Bool
  /// True if the process waits for all of kubectl's standard input. See `openPipe`.
  var isPiped: Bool = false

  /// Makes a container that has not started yet wait for piped input, if there is any.
  mutating func openPipe(_ kubectl: inout KubectlSession) {
    isPiped = stdin && !kubectl.input.isEmpty
    if isPiped { kubectl.system.openPipe(to: place) }
  }

  /// Reports a limitation if the started container runs a server or interpreter, which ignores the
  /// piped input.
  func reportUnreadInput(_ kubectl: inout KubectlSession) {
    guard isPiped, kubectl.system.mainProgram(of: place) == nil else { return }
    kubectl.system.report(KubectlLimitations.commands["run -i with a server or an interpreter"])
  }

  /// The container's entry in the pod spec.
  private var spec: Value? {
    pod.allContainers.first { $0.text("name") == container }
  }

  /// Relays input and output until the process exits. Returns an error message if attaching fails.
  func run(_ kubectl: inout KubectlSession) throws(Halt) -> String? {
    if tty, spec?["tty"]?.bool != true, !isQuiet {
      kubectl.warn("error: Unable to use a TTY - container \(container) did not allocate one")
    }
    if !isQuiet, kubectl.release.has(.attachNotice) {
      kubectl.warn(
        "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt."
      )
    }
    if !isQuiet { kubectl.warn("If you don't see a command prompt, try pressing enter.") }
    if let problem = try problem(&kubectl) { return problem }
    guard let program = kubectl.system.mainProgram(of: place) else {
      try follow(&kubectl)
      return nil
    }
    try relay(program.pid, program.printed, &kubectl)
    let isRaw = stdin && tty && spec?["tty"]?.bool == true
    if !isQuiet, isRaw, kubectl.system.context.isTerminal,
      pod.text("spec", "restartPolicy") == "Always"
    {
      let isEphemeral = pod.items("spec", "ephemeralContainers")
        .contains { $0.text("name") == container }
      kubectl.print(
        isEphemeral
          ? "Session ended, the ephemeral container will not be restarted but may be reattached using 'kubectl attach \(pod.name) -c \(container) -i -t' if it is still running"
          : "Session ended, resume using 'kubectl attach \(pod.name) -c \(container) -i -t' command when the pod is running"
      )
    }
    return nil
  }

  private var place: ProcessContext.Place {
    .container(node: pod.text("spec", "nodeName"), pod: pod.runtimeUID, name: container)
  }

  /// Returns why attaching fails, or nil. This asks the node, which sees a container exit before
  /// the API server does.
  private func problem(_ kubectl: inout KubectlSession) throws(Halt) -> String? {
    if let problem = kubectl.system.kubeletProblem(of: pod.text("spec", "nodeName")) {
      return "error dialing backend: " + problem
    }
    if let problem = try kubectl.system.runtimeProblem(of: pod.text("spec", "nodeName")) {
      return "unable to upgrade connection: " + problem
    }
    if kubectl.system.hasLivingContainer(at: place) { return nil }
    let name = pod.name + "_" + pod.text("metadata", "namespace")
    return
      "unable to upgrade connection: container \(container) not found in pod \(name)"
  }

  /// Relays input and output for a process. `printed` counts the pieces of output to skip, which
  /// the process wrote before kubectl attached.
  private func relay(
    _ pid: Int, _ printed: Int, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    if stdin { try kubectl.system.readInputToEnd() }
    var readsTerminal =
      stdin && spec?["stdin"]?.bool == true && kubectl.system.context.isInteractive
      && kubectl.input.isEmpty
    let closesInput: Bool = stdin && spec?["stdinOnce"]?.bool == true
    var pipedInput = ClientInput(stdin ? kubectl.input : [])
    var seen = printed
    // kubectl runs again from its start whenever it resumes. Saving the loop's state lets such a
    // run skip to the last iteration.
    var loop: NestedLoop? = kubectl.system.enterNestedLoop()
    if let saved = loop?.state as? (Int, ClientInput, Bool) {
      (seen, pipedInput, readsTerminal) = saved
    }
    while true {
      kubectl.system.save((seen, pipedInput, readsTerminal), in: &loop)
      let update = try kubectl.system.attached(
        to: pid, seen: seen, forInput: readsTerminal || !pipedInput.isEmpty || closesInput)
      for piece in update.pieces {
        kubectl.system.write(
          piece.text.bytes,
          to: piece.stream == .output ? kubectl.system.outputSink : kubectl.system.errorSink)
      }
      seen = update.seen
      if update.isOver { return }
      // A prompt means that the process waits for a line. Piped input comes first, then the
      // terminal, and then end of file (nil) if the container has `stdinOnce`.
      guard let prompt = update.prompt else { continue }
      if let line = pipedInput.next(for: prompt) {
        try kubectl.system.feed(line, to: pid)
      } else if readsTerminal, prompt != System.pipePrompt {
        try kubectl.system.feed(try kubectl.system.readLine(prompt: prompt), to: pid)
      } else if closesInput {
        try kubectl.system.feed(nil, to: pid)
      } else {
        readsTerminal = false
      }
    }
  }

  /// Follows the log from now on, for a server, which reads no input.
  private func follow(_ kubectl: inout KubectlSession) throws(Halt) {
    try LogReader(
      sources: [LogSource(pod: pod, container: container)], options: LogOptions(follows: true)
    ).run(&kubectl)
  }
}
