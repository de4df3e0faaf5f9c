import Cluster
import Flags
import Simulation
import Tree

/// `kubectl wait`, which blocks until objects meet a condition or the timeout expires.
struct WaitVerb: Verb {
  let path = ["wait"]
  let flags =
    [
      FlagSpec.allNamespaces, FlagSpec.labelSelector, FlagSpec.fieldSelector,
      FlagSpec("all", nil, .bool), FlagSpec("for"), FlagSpec("local", nil, .bool),
      FlagSpec("timeout", nil, .duration, default: "30s"),
    ] + FlagSpec.files.filter { $0.name != "kustomize" } + FlagSpec.output

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let condition = try WaitCondition.parse(flags.string("for"))
    let format = try kubectl.outputFormat(flags)
    if flags.positional.isEmpty, flags.list("filename").isEmpty {
      throw kubectl.fail(TargetQuery.missing)
    }
    // `--all` is ignored when there is a label selector.
    let targetFlags = flags.string("selector").isEmpty ? flags : flags.without("all")
    let targets = try self.targets(condition, targetFlags, &kubectl)
    let problems = try targets.map { target throws(Halt) -> Problem? in
      let wait = ObjectWait(target: target, condition: condition, time: flags.duration("timeout"))
      switch try wait.run(&kubectl) {
      case .met(let tree):
        try kubectl.printObject(tree, format, flags, operation: "condition met")
        return nil
      case .gone: return nil
      case .problem(let problem): return problem
      }
    }.compactMap { $0 }
    if targets.isEmpty, !isDeletion(condition) { throw kubectl.fail("no matching resources found") }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func isDeletion(_ condition: WaitCondition) -> Bool {
    if case .delete = condition { true } else { false }
  }

  /// Returns the objects to wait for. With `--for=create`, polls until the selector matches
  /// something or the timeout expires.
  private func targets(
    _ condition: WaitCondition, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Target] {
    var targets = try kubectl.targets(flags.positional, flags)
    guard case .create = condition, targets.isEmpty else { return targets }
    let deadline = kubectl.system.now() + flags.duration("timeout").waitingTime
    while targets.isEmpty, kubectl.system.now() < deadline {
      try kubectl.system.sleep(Milliseconds(500))
      targets = try kubectl.targets(flags.positional, flags)
    }
    return targets
  }
}

extension GoDuration {
  /// The timeout: zero means check once, a negative value means a week.
  var waitingTime: Milliseconds {
    nanoseconds < 0 ? .seconds(7 * 24 * 3600) : Milliseconds(nanoseconds / 1_000_000)
  }
}
