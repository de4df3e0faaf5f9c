import Cluster
import Flags
import Messages
import Simulation
import Tree

/// `kubectl exec`: runs a command in a container.
struct ExecVerb: Verb {
  let path = ["exec"]
  let flags = [
    FlagSpec.container, FlagSpec("filename", "f", .stringList), FlagSpec.podRunningTimeout,
    FlagSpec.quiet, FlagSpec.stdin, FlagSpec.tty,
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = flags.positional
    let target = flags.dashIndex == 0 ? nil : arguments.first
    var command: [String] = []
    if let after = flags.afterDash {
      command = after
    } else if arguments.count > 1 {
      kubectl.system.explain(
        Reason(
          .command, .missing(.flag("--")),
          Text(
            "Nothing separates kubectl's arguments from the container's command",
            "kubectl 的参数和容器的命令之间没有分隔符"), fix: Text("Put -- after the pod's name", "在 Pod 名称后加上 --"))
      )
      throw usageError(
        "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
    }
    if target == nil, !flags.list("filename").isEmpty {
      guard let object = try kubectl.manifests(flags).first else {
        throw kubectl.fail("timed out waiting for the condition")
      }
      return try run("\(object.resource.plural)/\(object.name)", command, flags, &kubectl)
    }
    guard let target else { throw kubectl.fail("pod, type/name or --filename must be specified") }
    return try run(target, command, flags, &kubectl)
  }

  private func run(
    _ target: String, _ command: [String], _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Int32 {
    if command.isEmpty {
      throw kubectl.fail("you must specify at least one command for the container")
    }
    guard let pod = try kubectl.pods(named: target, all: false, verb: "exec").first else {
      throw kubectl.fail("timed out waiting for the condition")
    }
    var context = try context(in: pod, flags, &kubectl)
    context.isTerminal = flags.bool("tty") && context.isTerminal
    context.isInteractive =
      flags.bool("stdin") && context.isInteractive && kubectl.input.isEmpty
    if flags.bool("tty"), !context.isTerminal, !flags.bool("quiet"), flags.bool("stdin") {
      kubectl.warn(
        "Unable to use a TTY - input is not a terminal or the right kind of file")
    }
    if let problem = kubectl.system.startProblem(of: command[0], at: context.place) {
      kubectl.system.explain(
        Reason(
          .command, .missing(.program(command[0])),
          Text(
            "The container has no executable program \"\(command[0])\"",
            "容器中没有可执行的程序“\(command[0])”"),
          fix: Text(
            "Use one that its image has, such as sh, or kubectl debug",
            "改用镜像中已有的程序（如 sh），或用 kubectl debug"
          ), evidence: [kubectl.description(of: pod, shows: "Image:")]))
      let message: String = kubectl.system.execFailure(problem)
      throw kubectl.fail(message)
    }
    let line = command.map(shellQuoted).joined(separator: " ")
    kubectl.system.standardInput = flags.bool("stdin") ? kubectl.input : []
    let status = try kubectl.system.run(line, in: context)
    if status != 0 { kubectl.warn(Self.exitMessage(status)) }
    return status
  }

  /// The message for a command in a container that exits with an error.
  static func exitMessage(_ status: Int32) -> String {
    "command terminated with exit code \(status)"
  }

  /// Returns the context for a new process in the selected container. Fails unless it is running.
  func context(
    in pod: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> ProcessContext {
    let container = try container(of: pod, flags, &kubectl)
    var context = kubectl.system.context
    context.place = .container(
      node: pod.text("spec", "nodeName"), pod: pod.runtimeUID, name: container)
    return context
  }

  /// Returns the selected container's name, after checking that it is running and reachable.
  private func container(
    of pod: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> String {
    let phase = pod.text("status", "phase")
    if phase == "Succeeded" || phase == "Failed" {
      kubectl.system.explain(
        Reason(
          .command, .unavailable(.object(kind: "Pod", name: pod.name)),
          Text("The command of Pod \(pod.name) has ended", "Pod \(pod.name) 的命令已经结束"),
          fix: Text("Give it one that keeps running, such as sleep 3600", "改用不会退出的命令，如 sleep 3600"),
          evidence: [kubectl.description(of: pod, shows: phase)]))
      throw kubectl.fail(
        "cannot exec into a container in a completed pod; current phase is \(phase)")
    }
    let (name, exists) = kubectl.container(of: pod, flags)
    try kubectl.connect(to: pod, "exec")
    guard exists else {
      kubectl.explainUnknown(container: name, of: pod)
      throw kubectl.fail(
        .badRequest("container \(name) is not valid for pod \(pod.name)"))
    }
    let source = LogSource(pod: pod, container: name)
    if source.status?.has("state", "running") != true { kubectl.explain(needs: pod) }
    if pod.text("spec", "nodeName").isEmpty {
      throw kubectl.fail(.badRequest("pod \(pod.name) does not have a host assigned"))
    }
    if let problem = kubectl.system.kubeletProblem(of: pod.text("spec", "nodeName")) {
      kubectl.explain(needs: pod)
      throw .exit(1, "Error from server: error dialing backend: " + problem)
    }
    if let problem = try kubectl.system.runtimeProblem(of: pod.text("spec", "nodeName")) {
      throw kubectl.fail("unable to upgrade connection: " + problem)
    }
    guard source.status?.has("state", "running") ?? false else {
      throw kubectl.fail("unable to upgrade connection: container not found (\(goQuoted(name)))")
    }
    return name
  }
}
