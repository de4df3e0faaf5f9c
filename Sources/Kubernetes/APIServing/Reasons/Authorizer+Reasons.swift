import ClusterAPI
import Messages
import Resources
import Store

extension Authorizer {
  /// Explains a denial by the binding that comes closest to granting the action. Empty if the
  /// action is allowed.
  func reasons(denying request: AccessAttributes, to user: User) -> [Reason] {
    guard request.path == nil, !decide(user, request).isAllowed else { return [] }
    var reason: Reason = nearestMiss(request, user)
    let isAccount: Bool = user.name.hasPrefix("system:serviceaccount:")
    // Suggest `kubectl auth can-i --as` only if that reproduces the user's groups.
    if isAccount || user.groups == ["system:authenticated"] {
      reason.evidence.insert(request.canICommand(for: user), at: 0)
    }
    return [reason]
  }

  private func nearestMiss(_ request: AccessAttributes, _ user: User) -> Reason {
    let bindings: [any Record] = all(RoleBinding.self) + all(ClusterRoleBinding.self)
    let misses = bindings.compactMap { miss(of: $0, request, user) }
    if let nearest = misses.min(by: { $0.distance < $1.distance }) { return nearest.reason }
    let kind: String = request.namespace.isEmpty ? "ClusterRoleBinding" : "RoleBinding"
    return Reason(
      .command, .missing(.permission(request.action)),
      Text(
        "No \(kind) gives \(user.name) permission to \(request.action)",
        "没有任何 \(kind) 授予 \(user.name) \(request.action) 的权限"),
      fix: user.name == "system:anonymous"
        ? Text(
          "Send a token in an Authorization: Bearer header", "在 Authorization: Bearer 请求头中发送令牌")
        : Text("Bind a role with \(request.rule)", "绑定一个含有 \(request.rule) 的角色"),
      evidence: [.kubectl("get \(kind.lowercased()) -o wide", in: request.namespace)])
  }

  /// Why one binding does not grant an action, with a distance that is smaller for a closer miss.
  /// Nil if the binding is unrelated.
  private func miss(of binding: any Record, _ request: AccessAttributes, _ user: User) -> (
    distance: Int, reason: Reason
  )? {
    guard let (kind, key, subjects) = parts(of: binding) else { return nil }
    let isBound: Bool = subjects.contains(where: Identity(user).has)
    let isInScope: Bool = ["", request.namespace].contains(binding.namespace)
    guard let role = store.get(kind, key) else {
      return isBound && isInScope ? reasons(ofBinding: binding).first.map { (2, $0) } : nil
    }
    let rules =
      (role as? Object<Role>)?.body.rules ?? (role as? Object<ClusterRole>)?.body.rules ?? []
    let title: String = binding.title
    let action: String = request.action
    let scope: String = request.namespace
    if !rules.contains(where: { $0.allows(request) }) {
      let gaps = rules.indices.map { (index: $0, gap: rules[$0].gap(to: request, in: role.title)) }
      guard isBound, isInScope,
        let (index, (distance, mismatch)) = gaps.min(by: { $0.gap.distance < $1.gap.distance })
      else { return nil }
      let field: String = mismatch.field.english
      let found: String = mismatch.found ?? "[]"
      let reason = Reason(
        .command,
        .mismatch(.field("rules[\(index)].\(field)"), wanted: mismatch.wanted, found: found),
        Text(
          "\(role.title), bound by \(title), gives no permission to \(action): its nearest rule has \(field) \(found), but the request needs \(mismatch.wanted)",
          "\(title) 绑定的 \(role.title) 没有 \(action) 的权限：最接近的规则的 \(field) 是 \(found)，而请求需要 \(mismatch.wanted)"
        ),
        fix: Text("Grant a rule with \(request.rule)", "授予一条含有 \(request.rule) 的规则"),
        evidence: [
          .kubectl(
            "get \(binding.resource.cliName) \(binding.name)", in: binding.namespace,
            shows: role.resource.kind + "/" + role.name), .yaml(role, shows: field + ":"),
        ])
      return (distance, reason.owned(by: .init(role)))
    }
    if isBound {
      let needed: String = scope.isEmpty ? "ClusterRoleBinding" : "RoleBinding -n " + scope
      let reason = Reason(
        .command,
        .mismatch(
          .field(scope.isEmpty ? "kind" : "metadata.namespace"), wanted: binding.namespace,
          found: scope),
        Text(
          "\(title) grants permission to \(action) only in namespace \(binding.namespace), but the request is \(scope.isEmpty ? "cluster-wide" : "for " + scope)",
          "\(title) 只在命名空间 \(binding.namespace) 中允许 \(action)，但该请求针对\(scope.isEmpty ? "整个集群" : " " + scope)"
        ), fix: Text("Grant it with a \(needed)", "用 \(needed) 授权"),
        evidence: [.yaml(binding, shows: "namespace: " + binding.namespace)])
      return (1, reason.owned(by: .init(binding)))
    }
    // A pod without serviceAccountName runs as `default`, whichever account was made for it.
    let name = String(user.name.split(separator: ":").last ?? "")
    let meant: Subject? = subjects.first {
      $0.name == user.name || Spelling.nearest(to: name, among: [$0.name.lowercased()]) != nil
        || user.name == "system:serviceaccount:\($0.namespace):default"
          && $0.kind == "ServiceAccount"
    }
    guard isInScope, let meant else { return nil }
    let who =
      "\(meant.kind) \(meant.kind == "ServiceAccount" ? meant.namespace + ":" : "")\(meant.name)"
    let fix: Text =
      name == "default"
      ? Text(
        "Correct the binding's subjects, or the caller's serviceAccountName",
        "改正 subjects 或调用者的 serviceAccountName")
      : Text(
        "Correct the binding's subjects, so that they name the caller", "改正绑定的 subjects，使其与调用者一致")
    let reason = Reason(
      .command, .mismatch(.field("subjects"), wanted: who, found: user.name),
      Text(
        "\(title) grants permission to \(action) for \(who), but the request came from \(user.name)",
        "\(title) 允许 \(who) 执行 \(action)，但请求来自 \(user.name)"),
      fix: fix, evidence: [.describe(binding, shows: meant.name)])
    return (meant.name == name ? 1 : 4, reason.owned(by: name == "default" ? nil : .init(binding)))
  }

  /// A binding's role and subjects; nil for other objects and for the control plane's own bindings.
  private func parts(of record: any Record) -> (kind: Int, role: ObjectKey, subjects: [Subject])? {
    let local = record as? Object<RoleBinding>
    let global = record as? Object<ClusterRoleBinding>
    guard let role = local?.body.roleRef ?? global?.body.roleRef, !record.name.contains("system:"),
      !["system:", "extension-apiserver-"].contains(where: role.name.hasPrefix)
    else { return nil }
    var subjects: [Subject] = local?.body.subjects ?? global?.body.subjects ?? []
    for index in subjects.indices where subjects[index].namespace.isEmpty {
      subjects[index].namespace = record.namespace
    }
    let kind: Int = role.kind == "Role" ? Catalog.index(of: Role.self) : Catalog.clusterRoles
    return (kind, ObjectKey(role.kind == "Role" ? record.namespace : "", role.name), subjects)
  }

  /// Why a binding grants nothing: its role does not exist, or its only subject is a missing
  /// ServiceAccount.
  package func reasons(ofBinding binding: any Record) -> [Reason] {
    guard var (kind, key, subjects) = parts(of: binding) else { return [] }
    if store.get(kind, key) != nil, subjects.map(\.kind) == ["ServiceAccount"],
      let only = subjects.popLast()
    {
      kind = Catalog.serviceAccounts
      key = ObjectKey(only.namespace, only.name)
    }
    guard store.get(kind, key) == nil else { return [] }
    let rule: String = kind == Catalog.serviceAccounts ? "subjects" : "roleRef"
    let resource = Catalog.builtIn[kind].resource
    let table = store.tables[kind]
    var reason = Reason.missing(
      resource, key, among: table, for: binding.title, .init(binding), field: rule)
    let reference: String =
      (kind == Catalog.serviceAccounts ? key.namespace : resource.kind) + "/" + key.name
    reason.evidence.insert(
      .kubectl(
        "get \(binding.resource.cliName) \(binding.name) -o wide", in: binding.namespace,
        shows: reference), at: 0)
    return [reason]
  }
}

extension AccessAttributes {
  /// The `kubectl auth can-i` command that shows the denial.
  fileprivate func canICommand(for user: User) -> Evidence {
    let parts: [Substring] = resource.split(separator: "/")
    var arguments: [String] = ["auth can-i", verb == "*" ? "'*'" : verb]
    let target: String = parts.prefix(1).joined() + (name.isEmpty ? "" : "/" + name)
    arguments.append(target == "*" ? "'*'" : target)
    arguments += parts.dropFirst().map { "--subresource=\($0)" }
    if namespace.isEmpty { arguments.append("-A") }
    return .kubectl(
      arguments.joined(separator: " ") + " --as=" + user.name, in: namespace, shows: "no")
  }

  fileprivate var action: String { verb + " " + resource }
  fileprivate var rule: String { "apiGroups \([group]), resources [\(resource)], verbs [\(verb)]" }
}

extension PolicyRule {
  /// The rule's first field that does not cover an action. The distance is the number of such
  /// fields, plus 4 if the rule is for an unrelated resource.
  fileprivate func gap(to request: AccessAttributes, in role: String) -> (
    distance: Int, mismatch: Mismatch
  ) {
    let gaps: [(String, [String], String)] = [
      ("resources", resources, request.resource), ("apiGroups", apiGroups, request.group),
      ("verbs", verbs, request.verb), ("resourceNames", resourceNames, request.name),
    ].filter { !$0.1.isEmpty && !$0.1.contains("*") && !$0.1.contains($0.2) }
    let isRelated: Bool = resources.contains {
      $0 == "*" || request.resource.hasPrefix($0.lowercased())
    }
    let (field, found, needed) = gaps.first ?? ("verbs", verbs, request.verb)
    // A request without a name needs a rule that is not restricted to names.
    let shown: String = field == "resourceNames" && needed.isEmpty ? "[]" : quoted(needed)
    return (
      gaps.count + (isRelated ? 0 : 4),
      Mismatch(field, wanted: shown, nearest: role, found: "\(found)")
    )
  }
}
