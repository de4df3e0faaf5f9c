import Cluster
import Flags
import Tree

/// `kubectl cordon` and `uncordon`.
struct Cordon: Verb {
  /// True for `cordon`, which keeps new pods off the node.
  let closes: Bool
  var path: [String] { [closes ? "cordon" : "uncordon"] }
  let flags = [FlagSpec.dryRun, FlagSpec.labelSelector]

  init(closes: Bool) { self.closes = closes }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let (targets, problems) = try kubectl.nodes(flags)
    for target in targets { try kubectl.cordon(target, closes, flags) }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}

extension KubectlSession {
  /// Fetches the nodes that `cordon`, `uncordon` or `drain` selects.
  mutating func nodes(
    _ flags: ParsedFlags
  ) throws(Halt) -> (targets: [Target], problems: [Problem]) {
    let names = flags.positional
    let hasSelector = flags.isSet("selector")
    if names.isEmpty, !hasSelector { throw verb.usageError("USAGE: \(verb.path[0]) NODE [flags]") }
    if !names.isEmpty, hasSelector {
      throw verb.usageError("cannot specify both a node name and a --selector option")
    }
    _ = try dryRun(flags)
    let arguments = names.contains { $0.contains("/") } ? names : ["nodes"] + names
    let found = try fetched(arguments, flags)
    // If any node is missing, kubectl changes none of them.
    if let halt = Problem.halt(found.problems) { throw halt }
    return found
  }

  /// Sets or clears a node's `spec.unschedulable` and prints the result.
  mutating func cordon(
    _ target: Target, _ unschedulable: Bool, _ flags: ParsedFlags
  ) throws(Halt) {
    let isUnschedulable = target.record?.tree["spec"]?["unschedulable"] == true
    let operation = unschedulable ? "cordoned" : "uncordoned"
    if isUnschedulable == unschedulable {
      return print("\(target.qualifiedName) already \(operation)\(flags.dryRun.suffix)")
    }
    if flags.dryRun != .client {
      let change: Value = ["spec": ["unschedulable": unschedulable ? true : .null]]
      let response = try request(patch(target, change, .strategic, flags))
      if let status = response.failure {
        throw fail(
          "unable to \(unschedulable ? "cordon" : "uncordon") node \(goQuoted(target.name)): \(status.message)"
        )
      }
    }
    print("\(target.qualifiedName) \(operation)\(flags.dryRun.suffix)")
  }
}
