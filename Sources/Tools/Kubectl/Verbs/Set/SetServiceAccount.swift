import Cluster
import Flags
import Tree

/// `kubectl set serviceaccount`.
struct SetServiceAccount: Verb {
  let path = ["set", "serviceaccount"]
  let aliases = ["sa"]
  let flags = FlagSpec.setting.filter { $0.name != "selector" }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var arguments = flags.positional
    guard let account = arguments.popLast() else {
      throw kubectl.fail("serviceaccount is required")
    }
    var (targets, problems) = try kubectl.setTargets(arguments, flags)
    problems += try kubectl.alter(
      targets, flags, operation: "serviceaccount updated",
      refusal: "failed to patch ServiceAccountName "
    ) { tree, target in
      guard let spec = PodSpecLocation.spec(target.resource) else {
        return PodSpecLocation.refusal(target, flags)
      }
      var desired = tree
      // The server mirrors the name in the deprecated `serviceAccount` field, so set both.
      let members =
        flags.bool("local") ? ["serviceAccountName"] : ["serviceAccountName", "serviceAccount"]
      for member in members { desired.set((spec + [member])[...], to: .string(account)) }
      return .changed(desired)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}
