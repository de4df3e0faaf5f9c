import Cluster
import Flags
import Tree

/// `kubectl create rolebinding` and `clusterrolebinding`.
struct CreateRoleBinding: Generator {
  let isCluster: Bool
  let path: [String]

  init(cluster: Bool) {
    isCluster = cluster
    path = ["create", cluster ? "clusterrolebinding" : "rolebinding"]
  }

  var isNamespaced: Bool { !isCluster }
  var required: [String] { isCluster ? ["clusterrole"] : [] }
  var failure: String? { "failed to create \(path[1]):" }

  var ownFlags: [FlagSpec] {
    [
      FlagSpec("clusterrole"), FlagSpec("user", nil, .stringArray),
      FlagSpec("group", nil, .stringArray), FlagSpec("serviceaccount", nil, .stringArray),
    ] + (isCluster ? [] : [FlagSpec("role")])
  }

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    let clusterRole = flags.string("clusterrole")
    let role = isCluster ? "" : flags.string("role")
    if clusterRole.isEmpty == role.isEmpty {
      throw kubectl.fail("exactly one of clusterrole or role must be specified")
    }
    var tree = Value.object(
      "rbac.authorization.k8s.io/v1", isCluster ? "ClusterRoleBinding" : "RoleBinding", name)
    tree["roleRef"] = [
      "apiGroup": "rbac.authorization.k8s.io",
      "kind": role.isEmpty ? "ClusterRole" : "Role",
      "name": .string(role.isEmpty ? clusterRole : role),
    ]
    var subjects: [Value] = []
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
      for subject in flags.list(flag) {
        subjects.append([
          "apiGroup": "rbac.authorization.k8s.io", "kind": .string(kind),
          "name": .string(subject),
        ])
      }
    }
    for account in flags.list("serviceaccount") {
      subjects.append(try Self.account(account, kubectl))
    }
    if !subjects.isEmpty { tree["subjects"] = .array(subjects) }
    return tree
  }

  /// Parses `NAMESPACE:NAME` into a ServiceAccount subject.
  static func account(_ text: String, _ kubectl: KubectlSession) throws(Halt) -> Value {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
      throw kubectl.fail("serviceaccount must be <namespace>:<name>")
    }
    return [
      "kind": "ServiceAccount", "name": .string(parts[1]), "namespace": .string(parts[0]),
    ]
  }
}
