import Cluster
import Simulation
import Tree

/// Standard input and output of a container's program, on a terminal or not (`kubectl/pkg/cmd/attach`).
struct Attachment {
  var pod: Value
  let container: String
  let stdin: Bool
  let tty: Bool
  let isQuiet: Bool
  /// True when the program waits for all of kubectl's input; see `openPipe`.
  var isPiped: Bool = false

  /// Makes a container that has not started yet wait for piped input, if there is any.
  mutating func openPipe(_ kubectl: inout KubectlSession) {
    isPiped = stdin && !kubectl.input.isEmpty
    if isPiped { kubectl.system.openPipe(to: place) }
  }

  /// Reports piped input that the container, which has started, does not wait for.
  func reportUnreadInput(_ kubectl: inout KubectlSession) {
    guard isPiped, kubectl.system.mainProgram(of: place) == nil else { return }
    kubectl.system.report(KubectlLimitations.commands["run -i with a server or an interpreter"])
  }

  /// The container as the pod's spec has it.
  private var spec: Value? {
    pod.allContainers.first { $0.text("name") == container }
  }

  /// Passes lines and output on until the program ends; gives back why there is nothing to attach to, where that is so.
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
    try converse(program.pid, program.printed, &kubectl)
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

  /// Why there is nothing to attach to, as the container's kubelet knows before the API server does; nil where there is.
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

  private func converse(
    _ pid: Int, _ printed: Int, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    var types =
      stdin && spec?["stdin"]?.bool == true && kubectl.system.context.isInteractive
      && kubectl.input.isEmpty
    let closesInput: Bool = stdin && spec?["stdinOnce"]?.bool == true
    var given = ClientInput(stdin ? kubectl.input : "")
    var seen = printed
    var loop: NestedLoop? = kubectl.system.enterNestedLoop()
    if let saved = loop?.state as? (Int, ClientInput, Bool) { (seen, given, types) = saved }
    while true {
      kubectl.system.save((seen, given, types), in: &loop)
      let news = try kubectl.system.attached(
        to: pid, seen: seen, forInput: types || !given.isEmpty || closesInput)
      for piece in news.pieces {
        kubectl.system.write(
          piece.text,
          to: piece.stream == .output ? kubectl.system.outputSink : kubectl.system.errorSink)
      }
      seen += news.pieces.count
      if news.isOver { return }
      guard let prompt = news.prompt else { continue }
      if let line = given.next(for: prompt) {
        try kubectl.system.feed(line, to: pid)
      } else if types, prompt != System.pipePrompt {
        try kubectl.system.feed(try kubectl.system.readLine(prompt: prompt), to: pid)
      } else if closesInput {
        try kubectl.system.feed(nil, to: pid)
      } else {
        types = false
      }
    }
  }

  /// A server takes no lines: what it logs from now on is shown.
  private func follow(_ kubectl: inout KubectlSession) throws(Halt) {
    try LogReader(
      sources: [LogSource(pod: pod, container: container)], choice: LogChoice(follows: true)
    ).run(&kubectl)
  }
}
