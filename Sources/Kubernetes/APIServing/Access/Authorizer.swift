import ClusterAPI
import Resources
import Store
import Tree

/// The action to authorize, in RBAC terms.
struct AccessAttributes: Hashable, Sendable {
  var verb = ""
  var group = ""
  /// The resource, including any subresource: `pods/log`.
  var resource = ""
  var namespace = ""
  var name = ""
  /// A non-resource URL, which is set instead of a resource.
  var path: String?
}

extension AccessAttributes {
  init(_ request: Request, _ resource: Resource) {
    verb = request.verb.rawValue
    group = resource.group
    self.resource =
      request.subresource.isEmpty
      ? resource.plural : resource.plural + "/" + request.subresource
    namespace = resource.isNamespaced ? request.namespace : ""
    name = request.verb == .create && request.subresource.isEmpty ? "" : request.name
  }

  init(_ spec: AccessReviewSpec) {
    if let resource = spec.resourceAttributes {
      verb = resource.verb
      group = resource.group
      self.resource =
        resource.subresource.isEmpty
        ? resource.resource : resource.resource + "/" + resource.subresource
      namespace = resource.namespace
      name = resource.name
    } else if let path = spec.nonResourceAttributes {
      verb = path.verb
      self.path = path.path
    }
  }
}

/// The RBAC authorizer, which reads roles and bindings from the store
/// (`plugin/pkg/auth/authorizer/rbac`).
package struct Authorizer {
  /// An authorization decision. `reason` names the binding that allowed the action, or the bound
  /// roles that were not found.
  struct Decision {
    var isAllowed = false
    var reason = ""
  }

  let store: Store

  package init(_ store: Store) { self.store = store }

  func check(_ request: Request, _ resource: Resource) throws(Status) {
    if request.user.groups.contains("system:masters") { return }
    let attributes = AccessAttributes(request, resource)
    let decision = decide(request.user, attributes)
    if !decision.isAllowed {
      throw Self.refusal(request.user, attributes, resource, request.name, decision.reason)
    }
  }

  /// The error that denies access to a non-resource path; nil when access is allowed.
  func refusal(ofPath request: Request) -> Status? {
    if request.user.groups.contains("system:masters") { return nil }
    let path = request.path.split(separator: "?").first.map(String.init) ?? "/"
    var attributes = AccessAttributes()
    attributes.verb = "get"
    attributes.path = path
    if decide(request.user, attributes).isAllowed { return nil }
    return Status(
      403, "Forbidden",
      "forbidden: User \(quoted(request.user.name)) cannot get path \(quoted(path))")
  }

  /// Throws unless the caller may impersonate the user and each of its groups. Of the `system:`
  /// groups, only `system:masters` is checked.
  func checkImpersonation(of target: User, by caller: User) throws(Status) {
    let parts = target.name.split(separator: ":").map(String.init)
    let isAccount = parts.count == 4 && target.name.hasPrefix("system:serviceaccount:")
    var targets = [
      isAccount
        ? (resource: "serviceaccounts", namespace: parts[2], name: parts[3])
        : (resource: "users", namespace: "", name: target.name)
    ]
    let explicitGroups = target.groups.filter { !$0.hasPrefix("system:") || $0 == "system:masters" }
    targets += explicitGroups.map { (resource: "groups", namespace: "", name: $0) }
    for (resource, namespace, name) in targets {
      var attributes = AccessAttributes()
      attributes.verb = "impersonate"
      attributes.resource = resource
      attributes.namespace = namespace
      attributes.name = name
      if decide(caller, attributes).isAllowed { continue }
      throw Self.refusal(
        caller, attributes, Resource("", "v1", "", plural: resource), name, "")
    }
  }

  private static func refusal(
    _ user: User, _ action: AccessAttributes, _ resource: Resource, _ name: String,
    _ reason: String
  ) -> Status {
    let scope =
      action.namespace.isEmpty
      ? " at the cluster scope" : " in the namespace \(quoted(action.namespace))"
    let subject =
      action.name.isEmpty
      ? resource.groupResource : "\(resource.groupResource) \(quoted(action.name))"
    var status = Status(
      403, "Forbidden",
      "\(subject) is forbidden: User \(quoted(user.name)) cannot \(action.verb) resource "
        + "\(quoted(action.resource)) in API group \(quoted(action.group))\(scope)"
        + (reason.isEmpty ? "" : ": " + reason))
    status.kind = resource.plural
    status.group = resource.group
    status.name = action.name
    return status
  }

  func decide(_ user: User, _ action: AccessAttributes) -> Decision {
    if user.groups.contains("system:masters") { return Decision(isAllowed: true) }
    var missing: [String] = []
    for grant in grants(to: user, in: action.namespace) {
      guard let rules = rules(of: grant, &missing) else { continue }
      if rules.contains(where: { $0.allows(action) }) {
        return Decision(isAllowed: true, reason: "RBAC: allowed by " + grant.text)
      }
    }
    if user.name.hasPrefix("system:serviceaccount:"), Self.issuerDiscovery.allows(action) {
      return Decision(isAllowed: true)
    }
    if missing.isEmpty { return Decision() }
    let list = missing.count == 1 ? missing[0] : "[" + missing.joined(separator: ", ") + "]"
    return Decision(reason: "RBAC: " + list)
  }

  /// All rules that apply to a user in a namespace.
  func rules(for user: User, in namespace: String) -> [PolicyRule] {
    var missing: [String] = []
    let bound = grants(to: user, in: namespace).flatMap { rules(of: $0, &missing) ?? [] }
    return bound + (user.name.hasPrefix("system:serviceaccount:") ? [Self.issuerDiscovery] : [])
  }

  /// The grant of `system:service-account-issuer-discovery`, a default role that the built-in worlds do not store.
  private static let issuerDiscovery = PolicyRule(
    ["get"],
    urls: [
      "/.well-known/openid-configuration", "/.well-known/openid-configuration/", "/openid/v1/jwks",
      "/openid/v1/jwks/",
    ])

  // MARK: Bindings

  /// A binding that applies to a user. `text` describes it for the decision's reason.
  private struct Grant {
    let role: RoleReference
    let namespace: String
    let text: String
  }

  private func grants(to user: User, in namespace: String) -> [Grant] {
    let identity = Identity(user)
    var found: [Grant] = []
    for binding in all(ClusterRoleBinding.self) {
      guard let subject = binding.subjects.first(where: identity.has) else { continue }
      found.append(
        Grant(
          role: binding.body.roleRef, namespace: "",
          text:
            "ClusterRoleBinding \(quoted(binding.name)) of ClusterRole \(quoted(binding.roleRef.name)) to \(subject.title)"
        ))
    }
    guard !namespace.isEmpty else { return found }
    for binding in all(RoleBinding.self) where binding.namespace == namespace {
      // A ServiceAccount's namespace defaults to the binding's.
      let subjects = binding.subjects.lazy.map { subject in
        var subject = subject
        if subject.namespace.isEmpty { subject.namespace = namespace }
        return subject
      }
      guard let subject = subjects.first(where: identity.has) else { continue }
      found.append(
        Grant(
          role: binding.body.roleRef, namespace: namespace,
          text:
            "RoleBinding \(quoted(binding.name + "/" + namespace)) of \(binding.roleRef.kind) \(quoted(binding.roleRef.name)) to \(subject.title)"
        ))
    }
    return found
  }

  func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    store.tables[Catalog.index(of: kind)].records.compactMap { $0 as? Object<K> }
  }

  /// The rules of a grant's role. If the role does not exist, adds an error to `missing` and
  /// returns nil.
  private func rules(of grant: Grant, _ missing: inout [String]) -> [PolicyRule]? {
    let name = grant.role.name
    if grant.role.kind == "Role" {
      if let role = store.get(Role.self, ObjectKey(grant.namespace, name)) {
        return role.body.rules
      }
      missing.append("role.rbac.authorization.k8s.io \(quoted(name)) not found")
    } else {
      if let role = store.get(ClusterRole.self, ObjectKey("", name)) { return role.body.rules }
      missing.append("clusterrole.rbac.authorization.k8s.io \(quoted(name)) not found")
    }
    return nil
  }
}

/// A user's name and groups, including the groups that the name implies.
struct Identity {
  let name: String
  let groups: [String]

  init(_ user: User) {
    name = user.name
    var groups = user.groups
    if name != "system:anonymous" { groups.append("system:authenticated") }
    let parts = name.split(separator: ":", omittingEmptySubsequences: false)
    if parts.count == 4, name.hasPrefix("system:serviceaccount:") {
      groups.append("system:serviceaccounts")
      groups.append("system:serviceaccounts:" + parts[2])
    }
    self.groups = groups
  }

  func has(_ subject: Subject) -> Bool {
    switch subject.kind {
    case "User": subject.name == name
    case "Group": groups.contains(subject.name)
    case "ServiceAccount":
      name == "system:serviceaccount:\(subject.namespace):\(subject.name)"
    default: false
    }
  }
}

extension Subject {
  fileprivate var title: String {
    kind == "ServiceAccount"
      ? "ServiceAccount \(quoted(name + "/" + namespace))" : "\(kind) \(quoted(name))"
  }
}

extension PolicyRule {
  /// True when the rule covers the requested action.
  func allows(_ action: AccessAttributes) -> Bool {
    guard verbs.contains("*") || verbs.contains(action.verb) else { return false }
    if let path = action.path {
      return nonResourceURLs.contains { url in
        url == "*" || url == path || url.hasSuffix("*") && path.hasPrefix(url.dropLast())
      }
    }
    guard apiGroups.contains("*") || apiGroups.contains(action.group) else { return false }
    let subresource = action.resource.split(separator: "/", maxSplits: 1).dropFirst().first
    let matchesResource = resources.contains { resource in
      resource == "*" || resource == action.resource
        || subresource.map { resource == "*/" + $0 } ?? false
    }
    guard matchesResource else { return false }
    return resourceNames.isEmpty || resourceNames.contains(action.name)
  }
}
