import Messages
import Resources
import Tree

/// The default RBAC roles and bindings that the API server creates at startup, limited to those
/// that a learner encounters (`plugin/pkg/auth/authorizer/rbac/bootstrappolicy`).
enum BootstrapRoles {
  /// The definition of a default ClusterRole.
  struct Entry {
    let name: String
    let rules: [PolicyRule]
    var labels: StringMap = [:]
    /// The label that the role's aggregation rule selects, if it has one.
    var aggregates: String?
  }

  private static let read = ["get", "list", "watch"]
  private static let write = [
    "create", "delete", "deletecollection", "patch", "update",
  ]
  private static let prefix = "rbac.authorization.k8s.io/aggregate-to-"

  private static let componentRoles: [String] = [
    "basic-user", "discovery", "public-info-viewer", "node", "node-proxier", "kube-scheduler",
    "kube-controller-manager",
  ].map { "system:" + $0 }

  /// Each row is `ROLE | VERBS | GROUPS | RESOURCES`. With `-` for the groups, the resources are URLs.
  private static let rulesByRole: [String: [PolicyRule]] = RowFile(
    "role-rules.txt", text: EmbeddedFiles.text
  )
  .read(into: [:]) { found, row in
    let cells: [RowFile.Row] = try row.cells("|", count: 4...4)
    let role: String = try cells[0].name(
      "role", among: componentRoles + ["view", "edit", "admin", "cluster-admin"])
    let verbs: [String] = try cells[1].cells().map {
      try $0.name("verb", among: read + write + ["*", "impersonate"])
    }
    let groups: [String] = cells[2].words.map { $0 == "core" ? "" : $0 }
    found[role, default: []].append(
      groups == ["-"]
        ? PolicyRule(verbs, urls: cells[3].words)
        : PolicyRule(verbs, groups: groups, resources: cells[3].words))
  }

  private static func rules(_ role: String) -> [PolicyRule] { rulesByRole[role] ?? [] }

  private static let autoUpdate: String = "rbac.authorization.kubernetes.io/autoupdate"

  static func metadata(_ name: String, labels: StringMap = [:]) -> Metadata {
    var metadata = Metadata(name: name)
    metadata.labels = labels.merging(["kubernetes.io/bootstrapping": "rbac-defaults"])
    metadata.annotations[autoUpdate] = "true"
    return metadata
  }

  /// A stored role or binding with its missing default rules or subjects; nil if it needs no update.
  static func reconciled(_ stored: any Record, with defaults: any Record) -> (any Record)? {
    guard stored.metadata.annotations[autoUpdate] != "false" else { return nil }
    if var role = (stored as? Object<ClusterRole>)?.body, role.aggregationRule == nil,
      let rules = (defaults as? Object<ClusterRole>)?.body.rules
    {
      let missing: [PolicyRule] = rules.filter { !role.rules.contains($0) }
      role.rules += missing
      return missing.isEmpty ? nil : Object(stored.metadata, role)
    }
    guard var binding = (stored as? Object<ClusterRoleBinding>)?.body,
      let subjects = (defaults as? Object<ClusterRoleBinding>)?.body.subjects
    else { return nil }
    let missing: [Subject] = subjects.filter { !binding.subjects.contains($0) }
    binding.subjects += missing
    return missing.isEmpty ? nil : Object(stored.metadata, binding)
  }

  static func roles(of release: Release) -> [Entry] {
    var viewRules = rules("view")
    var editRules = rules("edit")
    let adminRules: [PolicyRule] = rules("admin")
    if release.has(.resourceClaims) {
      let groups: [String] = ["resource.k8s.io"]
      let claims: [String] = ["resourceclaims", "resourceclaims/status", "resourceclaimtemplates"]
      viewRules.append(PolicyRule(read, groups: groups, resources: claims))
      editRules.append(
        PolicyRule(write, groups: groups, resources: claims.filter { !$0.hasSuffix("/status") }))
    }
    let components: [Entry] = componentRoles.map { Entry(name: $0, rules: rules($0)) }
    return [
      Entry(
        name: "cluster-admin",
        rules: rules("cluster-admin")),
      Entry(name: "admin", rules: editRules + viewRules + adminRules, aggregates: prefix + "admin"),
      Entry(
        name: "edit", rules: editRules + viewRules, labels: [prefix + "admin": "true"],
        aggregates: prefix + "edit"),
      Entry(
        name: "view", rules: viewRules, labels: [prefix + "edit": "true"],
        aggregates: prefix + "view"),
      Entry(
        name: "system:aggregate-to-admin", rules: adminRules, labels: [prefix + "admin": "true"]),
      Entry(name: "system:aggregate-to-edit", rules: editRules, labels: [prefix + "edit": "true"]),
      Entry(name: "system:aggregate-to-view", rules: viewRules, labels: [prefix + "view": "true"]),
    ] + components
  }

  static let bindings: [(role: String, subjects: [Subject])] = [
    ("cluster-admin", [Subject("Group", "system:masters")]),
    ("system:basic-user", [Subject("Group", "system:authenticated")]),
    ("system:discovery", [Subject("Group", "system:authenticated")]),
    (
      "system:public-info-viewer",
      [Subject("Group", "system:authenticated"), Subject("Group", "system:unauthenticated")]
    ),
    ("system:node", []),
    ("system:node-proxier", [Subject("User", "system:kube-proxy")]),
    ("system:kube-scheduler", [Subject("User", "system:kube-scheduler")]),
    ("system:kube-controller-manager", [Subject("User", "system:kube-controller-manager")]),
  ]
}
