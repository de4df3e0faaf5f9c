import Messages
import Simulation
import Tree

/// The fields and behavior that RoleBindings and ClusterRoleBindings share.
public protocol RoleGrant: Kind {
  var subjects: [Subject] { get set }
  var roleRef: RoleReference { get set }
}

extension RoleGrant {
  public static var columns: [Column<Self>] {
    let subjects: [Column<Self>] = ["User", "Group", "ServiceAccount"].map { kind in
      Column(kind + "s", wide: true) { binding, _ in binding.body.subjects.names(of: kind) }
    }
    return [.name, Column("Role") { binding, _ in binding.body.roleRef.text }, .age] + subjects
  }
  public static var nameRule: NameRule { .pathSegment }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if roleRef.apiGroup.isEmpty { roleRef.apiGroup = Role.resource.group }
    for index in subjects.indices { subjects[index].setDefaults() }
  }
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    let isNamespaced: Bool = Self.resource.isNamespaced
    roleRef.validate(kinds: isNamespaced ? ["Role", "ClusterRole"] : ["ClusterRole"], &errors)
    for (index, subject) in subjects.enumerated() {
      subject.validate(at: "subjects[\(index)]", needsNamespace: !isNamespaced, &errors)
    }
  }
  public func validateUpdate(from old: Self, _ metadata: Metadata, _ errors: inout FieldErrors) {
    if roleRef != old.roleRef { errors.invalid("roleRef", roleRef.goText, "cannot change roleRef") }
  }
}

/// Grants a role to subjects in one namespace.
public struct RoleBinding: RoleGrant {
  public var subjects: [Subject] = []
  public var roleRef = RoleReference()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "rbac.authorization.k8s.io", "v1", "RoleBinding", plural: "rolebindings")
  public static let schema = Schema<RoleBinding>(
    "RoleBinding",
    Text(
      "Grants a Role or ClusterRole to users, groups or ServiceAccounts in one namespace.",
      "在单个命名空间内，把 Role 或 ClusterRole 授予用户、用户组或 ServiceAccount。")
  ) {
    $0.field("subjects", \.subjects)
    $0.field("roleRef", \.roleRef, always: true, required: true)
  }
}

/// Grants a role to subjects in the whole cluster.
public struct ClusterRoleBinding: RoleGrant {
  public var subjects: [Subject] = []
  public var roleRef = RoleReference()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "rbac.authorization.k8s.io", "v1", "ClusterRoleBinding", plural: "clusterrolebindings",
    namespaced: false)
  public static let schema = Schema<ClusterRoleBinding>(
    "ClusterRoleBinding",
    Text(
      "Grants a ClusterRole to users, groups or ServiceAccounts across the whole cluster.",
      "在整个集群范围内，把 ClusterRole 授予用户、用户组或 ServiceAccount。")
  ) {
    $0.field("subjects", \.subjects)
    $0.field("roleRef", \.roleRef, always: true, required: true)
  }
}

/// A user, a group or a ServiceAccount.
public struct Subject: Modeled {
  public var kind = ""
  public var apiGroup = ""
  public var name = ""
  public var namespace = ""
  public var rest = Fields()
  public init() {}

  public init(_ kind: String, _ name: String, namespace: String = "") {
    self.kind = kind
    self.name = name
    self.namespace = namespace
    setDefaults()
  }

  public static let schema = Schema<Subject>("Subject") {
    $0.field("kind", \.kind, always: true, required: true)
    $0.field("apiGroup", \.apiGroup)
    $0.field("name", \.name, always: true, required: true)
    $0.field("namespace", \.namespace)
  }

  fileprivate mutating func setDefaults() {
    if apiGroup.isEmpty, kind == "User" || kind == "Group" { apiGroup = Role.resource.group }
  }

  fileprivate func validate(at path: String, needsNamespace: Bool, _ errors: inout FieldErrors) {
    if name.isEmpty { errors.required(path + ".name") }
    switch kind {
    case "ServiceAccount":
      for problem in name.isEmpty ? [] : NameRules.dns1123Subdomain(name) {
        errors.invalid(path + ".name", string: name, problem)
      }
      if !apiGroup.isEmpty { errors.unsupported(path + ".apiGroup", apiGroup, [""]) }
      if needsNamespace, namespace.isEmpty { errors.required(path + ".namespace") }
    case "User", "Group":
      if apiGroup != Role.resource.group {
        errors.unsupported(path + ".apiGroup", apiGroup, [Role.resource.group])
      }
    default: errors.unsupported(path + ".kind", kind, ["ServiceAccount", "User", "Group"])
    }
  }
}

extension Array where Element == Subject {
  /// The names of the subjects of a kind, as the wide columns list them.
  fileprivate func names(of kind: String) -> String {
    filter { $0.kind == kind }.map {
      kind == "ServiceAccount" ? $0.namespace + "/" + $0.name : $0.name
    }.joined(separator: ", ")
  }
}

/// Names the role of a binding.
public struct RoleReference: Modeled {
  public var apiGroup = ""
  public var kind = ""
  public var name = ""
  public var rest = Fields()
  public init() {}
  public init(_ kind: String, _ name: String) {
    apiGroup = Role.resource.group
    self.kind = kind
    self.name = name
  }
  public static let schema = Schema<RoleReference>("RoleRef") {
    $0.field("apiGroup", \.apiGroup, always: true, required: true)
    $0.field("kind", \.kind, always: true, required: true)
    $0.field("name", \.name, always: true, required: true)
  }

  public var text: String { kind + "/" + name }
  var goText: String {
    "rbac.RoleRef{APIGroup:\(quoted(apiGroup)), Kind:\(quoted(kind)), Name:\(quoted(name))}"
  }

  func validate(kinds: [String], _ errors: inout FieldErrors) {
    if apiGroup != Role.resource.group {
      errors.unsupported("roleRef.apiGroup", apiGroup, [Role.resource.group])
    }
    if !kinds.contains(kind) { errors.unsupported("roleRef.kind", kind, kinds) }
    if name.isEmpty { errors.required("roleRef.name") }
  }
}
