import ClusterAPI
import Messages
import Resources
import Store
import Tree

extension Authorizer {
  /// Rejects a role or binding that grants permissions which the user lacks, unless the user has
  /// the verb `escalate` or `bind` (`pkg/registry/rbac`).
  func checkEscalation(_ record: any Record, _ request: Request) throws(Status) {
    guard !request.client.isClusterComponent, record.resource.group == "rbac.authorization.k8s.io",
      !request.user.groups.contains("system:masters")
    else { return }
    var exemption = AccessAttributes(
      verb: "escalate", group: record.resource.group, resource: record.resource.plural,
      namespace: record.namespace, name: request.name)
    var role: (any Record)? = record
    if let reference = (record as? Object<RoleBinding>)?.body.roleRef
      ?? (record as? Object<ClusterRoleBinding>)?.body.roleRef
    {
      exemption.verb = "bind"
      exemption.resource = reference.kind.lowercased() + "s"
      exemption.name = reference.name
      role =
        reference.kind == "Role"
        ? store.get(Role.self, ObjectKey(record.namespace, reference.name))
        : store.get(ClusterRole.self, ObjectKey("", reference.name))
    }
    if decide(request.user, exemption).isAllowed { return }
    guard
      let granted = (role as? Object<Role>)?.body.rules
        ?? (role as? Object<ClusterRole>)?.body.rules
    else {
      throw .notFound(record.resource, exemption.name)
    }
    let held = rules(for: request.user, in: record.namespace)
    var missing: [String: [String]] = [:]
    var titles: [String] = []
    for rule in granted {
      for (title, attributes) in Self.targets(of: rule) {
        for verb in rule.verbs where missing[title]?.contains(verb) != true {
          var action = attributes
          action.verb = verb
          if held.contains(where: { $0.allows(action) }) { continue }
          if missing[title] == nil { titles.append(title) }
          missing[title, default: []].append(verb)
        }
      }
    }
    if titles.isEmpty { return }
    let lines = titles.map { "{\($0), Verbs:\(Self.list(missing[$0] ?? []))}" }.sortedByBytes()
    let reason = Reason(
      .command, .denied(.permission(exemption.verb + " " + exemption.resource)),
      Text(
        "RBAC lets nobody grant a permission that they lack, and \(request.user.name) lacks \(lines[0])",
        "RBAC 不允许授予自己没有的权限，而 \(request.user.name) 没有 \(lines[0])"),
      fix: Text(
        "Give that user the permission first, or the verb \(exemption.verb) on \(exemption.resource)",
        "先授予该用户这项权限，或 \(exemption.resource) 的 \(exemption.verb) 权限"),
      evidence: [.kubectl("auth can-i --list --as=" + request.user.name, in: record.namespace)])
    throw .forbidden(
      record.resource, record.name,
      "user \(quoted(request.user.name)) (groups=\(Self.list(request.user.groups))) is attempting to grant RBAC permissions not currently held:\n"
        + lines.joined(separator: "\n")
    ).because(reason)
  }

  private static func list(_ items: [String]) -> String {
    "[" + items.map(quoted).joined(separator: " ") + "]"
  }

  /// Expands a rule into its individual resources and paths, each with its label in the error
  /// message.
  private static func targets(of rule: PolicyRule) -> [(String, AccessAttributes)] {
    var targets = rule.nonResourceURLs.map {
      ("NonResourceURLs:" + list([$0]), AccessAttributes(path: $0))
    }
    for group in rule.apiGroups {
      for resource in rule.resources {
        for name in rule.resourceNames.isEmpty ? [""] : rule.resourceNames {
          let title =
            "APIGroups:\(list([group])), Resources:\(list([resource]))"
            + (name.isEmpty ? "" : ", ResourceNames:" + list([name]))
          targets.append((title, AccessAttributes(group: group, resource: resource, name: name)))
        }
      }
    }
    return targets
  }
}
