import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `kubectl rollout status`.
struct RolloutStatus: Verb {
  let path = ["rollout", "status"]
  let flags =
    FlagSpec.files
    + [
      FlagSpec.labelSelector, FlagSpec("watch", "w", .bool, default: "true"),
      FlagSpec("revision", nil, .int), FlagSpec("timeout", nil, .duration),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail("required resource not specified")
    }
    if flags.int("revision") < 0 {
      throw kubectl.fail("revision must be a positive integer: \(flags.int("revision"))")
    }
    let (targets, problems) = try kubectl.fetched(flags.positional, flags, listsAll: true)
    if targets.isEmpty, problems.isEmpty { kubectl.warnNoResources() }
    let deadline = kubectl.deadline(flags.duration("timeout"))
    for target in targets {
      guard let viewer = RolloutProgress.viewer(target.resource) else {
        throw kubectl.fail(
          "no status viewer has been implemented for \(target.resource.kindInGroup)")
      }
      try follow(target, viewer, deadline, flags, &kubectl)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// Prints a status line for each update of the object until the rollout is done.
  private func follow(
    _ target: Target, _ viewer: (Value, Int) -> RolloutProgress, _ deadline: Instant?,
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let watch = try kubectl.watch(target)
    var progressDeadline: Instant?
    while true {
      let limit = [deadline, progressDeadline].compactMap { $0 }.min()
      guard let event = try kubectl.system.nextEvent(watch, until: limit) else {
        if let deadline, limit == deadline {
          kubectl.system.explain(blockedBy: target.subject)
          throw kubectl.fail("timed out waiting for the condition")
        }
        progressDeadline = nil
        continue
      }
      if event.type == .deleted { throw kubectl.fail("object has been deleted") }
      let tree = event.record.tree
      switch viewer(tree, flags.int("revision")) {
      case .failed(let message):
        kubectl.system.explain(blockedBy: target.subject)
        throw kubectl.fail(message)
      case .done(let text):
        kubectl.print(text)
        return
      case .waiting(let text):
        kubectl.print(text)
        if !flags.bool("watch") { return }
      }
      progressDeadline = expectedStallTime(tree, &kubectl)
    }
  }

  /// Returns the time by which the controller will have reported a stalled rollout: the progress
  /// deadline plus a margin. Nil if there is no deadline, or if it is a day or more.
  private func expectedStallTime(_ tree: Value, _ kubectl: inout KubectlSession) -> Instant? {
    guard let seconds = tree["spec"]?["progressDeadlineSeconds"]?.int, seconds < 86_400 else {
      return nil
    }
    return kubectl.system.now() + .seconds(seconds + 5)
  }
}

extension Resource {
  /// The kind with its API group, such as `ReplicaSet.apps`.
  var kindInGroup: String { group.isEmpty ? kind : kind + "." + group }
}
