import Cluster
import Flags
import Tree

/// `kubectl set subject`.
struct SetSubject: Verb {
  let path = ["set", "subject"]
  let flags =
    FlagSpec.setting.filter { $0.name != "record" }
    + [
      FlagSpec("user", nil, .stringArray), FlagSpec("group", nil, .stringArray),
      FlagSpec("serviceaccount", nil, .stringArray),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var subjects: [Value] = []
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
      for name in flags.list(flag) {
        subjects.append([
          "apiGroup": "rbac.authorization.k8s.io", "kind": .string(kind), "name": .string(name),
        ])
      }
    }
    for account in flags.list("serviceaccount") {
      subjects.append(try CreateRoleBinding.account(account, kubectl))
    }
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail(TargetQuery.missing)
    }
    var (targets, problems) = try kubectl.setTargets(flags.positional, flags)
    if subjects.isEmpty {
      throw kubectl.fail("you must specify at least one value of user, group or serviceaccount")
    }
    let added = subjects
    problems += try kubectl.alter(
      targets, flags, operation: "subjects updated",
      refusal: "failed to patch subjects to rolebinding: "
    ) { tree, target in
      guard ["rolebindings", "clusterrolebindings"].contains(target.resource.plural) else {
        return .failed([
          .message("setting subjects is only supported for RoleBinding/ClusterRoleBinding")
        ])
      }
      var desired = tree
      var all = tree["subjects"]?.array ?? []
      for subject in added where !all.contains(subject) { all.append(subject) }
      desired["subjects"] = .array(all)
      return .changed(desired)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}
