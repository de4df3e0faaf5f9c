import Messages
import Simulation
import Tree

/// Permissions in one namespace.
public struct Role: Kind {
  public var rules: [PolicyRule] = []
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "rbac.authorization.k8s.io", "v1", "Role", plural: "roles")
  public static let schema = Schema<Role>(
    "Role",
    Text(
      "A set of permissions within one namespace. A RoleBinding grants it.",
      "单个命名空间内的一组权限，通过 RoleBinding 授予。")
  ) {
    $0.field("rules", \.rules, always: true)
  }
  public static let columns: [Column<Role>] = [.name, .createdAt]
  public static let nameRule = NameRule.pathSegment

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (index, rule) in rules.enumerated() {
      rule.validate(at: "rules[\(index)]", isNamespaced: true, &errors)
    }
  }
}

/// Permissions in the whole cluster, or in a namespace where a RoleBinding names it.
public struct ClusterRole: Kind {
  public var rules: [PolicyRule] = []
  public var aggregationRule: AggregationRule?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "rbac.authorization.k8s.io", "v1", "ClusterRole", plural: "clusterroles", namespaced: false)
  public static let schema = Schema<ClusterRole>(
    "ClusterRole",
    Text(
      "A set of permissions, granted cluster-wide by a ClusterRoleBinding or in one namespace by a RoleBinding.",
      "一组权限，可通过 ClusterRoleBinding 在整个集群授予，也可通过 RoleBinding 在单个命名空间授予。")
  ) {
    $0.field("rules", \.rules, always: true)
    $0.field("aggregationRule", \.aggregationRule)
  }
  public static let columns: [Column<ClusterRole>] = [.name, .createdAt]
  public static let nameRule = NameRule.pathSegment

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (index, rule) in rules.enumerated() {
      rule.validate(at: "rules[\(index)]", isNamespaced: false, &errors)
    }
    if let aggregationRule, aggregationRule.clusterRoleSelectors.isEmpty {
      errors.required(
        "aggregationRule.clusterRoleSelectors",
        "at least one clusterRoleSelector required if aggregationRule is non-nil")
    }
  }
}

/// Allows a set of verbs on resources or non-resource URLs.
public struct PolicyRule: Modeled {
  public var verbs: [String] = []
  public var apiGroups: [String] = []
  public var resources: [String] = []
  public var resourceNames: [String] = []
  public var nonResourceURLs: [String] = []
  public var rest = Fields()
  public init() {}

  public init(
    _ verbs: [String], groups: [String] = [], resources: [String] = [], names: [String] = [],
    urls: [String] = []
  ) {
    self.verbs = verbs
    apiGroups = groups
    self.resources = resources
    resourceNames = names
    nonResourceURLs = urls
  }

  public static let schema = Schema<PolicyRule>("PolicyRule") {
    $0.field("verbs", \.verbs, always: true, required: true)
    $0.field("apiGroups", \.apiGroups)
    $0.field("resources", \.resources)
    $0.field("resourceNames", \.resourceNames)
    $0.field("nonResourceURLs", \.nonResourceURLs)
  }

  fileprivate func validate(
    at path: String, isNamespaced: Bool, _ errors: inout FieldErrors
  ) {
    if verbs.isEmpty { errors.required(path + ".verbs", "verbs must contain at least one value") }
    if !nonResourceURLs.isEmpty {
      if isNamespaced {
        let list = nonResourceURLs.map(quoted).joined(separator: ", ")
        errors.invalid(
          path + ".nonResourceURLs", "[]string{\(list)}",
          "namespaced rules cannot apply to non-resource URLs")
      }
      if !apiGroups.isEmpty || !resources.isEmpty || !resourceNames.isEmpty {
        let list = nonResourceURLs.map(quoted).joined(separator: ", ")
        errors.invalid(
          path + ".nonResourceURLs", "[]string{\(list)}",
          "rules cannot apply to both regular resources and non-resource URLs")
      }
      return
    }
    if apiGroups.isEmpty {
      errors.required(path + ".apiGroups", "resource rules must supply at least one api group")
    }
    if resources.isEmpty {
      errors.required(path + ".resources", "resource rules must supply at least one resource")
    }
  }
}

/// Selects the ClusterRoles whose rules are aggregated into this one.
public struct AggregationRule: Modeled {
  public var clusterRoleSelectors: [LabelSelector] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AggregationRule>("AggregationRule") {
    $0.field("clusterRoleSelectors", \.clusterRoleSelectors)
  }
}
