import Cluster
import Flags
import Tree

/// `kubectl attach`, which connects to the main process of a running container.
struct AttachVerb: Verb {
  let path = ["attach"]
  let flags = [
    FlagSpec.container, FlagSpec.stdin, FlagSpec.tty, FlagSpec.quiet, FlagSpec.podRunningTimeout,
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = flags.positional
    if arguments.isEmpty { throw kubectl.fail("at least 1 argument is required for attach") }
    if arguments.count > 2 {
      throw kubectl.fail(
        "expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw \(arguments.count): [\(arguments.joined(separator: " "))]"
      )
    }
    if flags.duration("pod-running-timeout").nanoseconds <= 0 {
      throw kubectl.fail("--pod-running-timeout must be higher than zero")
    }
    let target = arguments.joined(separator: "/")
    guard let pod = try kubectl.pods(named: target, all: false, verb: "attach").first else {
      throw kubectl.fail("timed out waiting for the condition")
    }
    let phase = pod.text("status", "phase")
    if phase == "Succeeded" || phase == "Failed" {
      throw kubectl.fail(
        "cannot attach a container in a completed pod; current phase is \(phase)")
    }
    let (name, exists) = kubectl.container(of: pod, flags)
    guard exists else {
      throw kubectl.fail("container \(name) not found in pod \(pod.name)")
    }
    try kubectl.connect(to: pod, "attach")
    let problem = try Attachment(
      pod: pod, container: name, stdin: flags.bool("stdin"), tty: flags.bool("tty"),
      isQuiet: flags.bool("quiet")
    ).run(&kubectl)
    if let problem { throw kubectl.fail(problem) }
    return 0
  }
}
