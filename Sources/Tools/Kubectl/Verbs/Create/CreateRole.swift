import Cluster
import Flags
import Tree

/// `kubectl create role` and `clusterrole`.
struct CreateRole: Generator {
  let isCluster: Bool
  let path: [String]

  init(cluster: Bool) {
    isCluster = cluster
    path = ["create", cluster ? "clusterrole" : "role"]
  }

  var isNamespaced: Bool { !isCluster }

  var ownFlags: [FlagSpec] {
    let common = [
      FlagSpec("verb", nil, .stringList), FlagSpec("resource", nil, .stringList),
      FlagSpec("resource-name", nil, .stringArray),
    ]
    guard isCluster else { return common }
    return common + [
      FlagSpec("non-resource-url", nil, .stringList),
      FlagSpec("aggregation-rule", nil, .stringList),
    ]
  }

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    let paths = isCluster ? flags.list("non-resource-url") : []
    let verbs = verbs(flags)
    var tree = Value.object(
      "rbac.authorization.k8s.io/v1", isCluster ? "ClusterRole" : "Role", name)
    if isCluster, flags.isSet("aggregation-rule") {
      if !verbs.isEmpty || !paths.isEmpty || flags.isSet("resource")
        || flags.isSet("resource-name")
      {
        throw kubectl.fail(
          "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames"
        )
      }
      tree["aggregationRule"] = [
        "clusterRoleSelectors": [["matchLabels": labels(flags.list("aggregation-rule"))]]
      ]
      tree["rules"] = .null
      return tree
    }
    if verbs.isEmpty { throw kubectl.fail("at least one verb must be specified") }
    for verb in verbs where !flags.list("resource").isEmpty && !Self.knownVerbs.contains(verb) {
      kubectl.warn("Warning: '\(verb)' is not a standard resource verb")
    }
    if flags.list("resource").isEmpty, paths.isEmpty {
      throw kubectl.fail(
        isCluster
          ? "one of resource or nonResourceURL must be specified"
          : "at least one resource must be specified")
    }
    if !paths.isEmpty, let verb = verbs.first(where: { !Self.pathVerbs.contains($0) }) {
      throw kubectl.fail("invalid verb: '\(verb)' for nonResourceURL")
    }
    for path in paths where path != "*" && !path.hasPrefix("/") {
      throw kubectl.fail("nonResourceURL should start with /")
    }
    var rules = try rules(verbs, flags, &kubectl)
    if !paths.isEmpty {
      rules.append(["verbs": .strings(verbs), "nonResourceURLs": .strings(paths)])
    }
    tree["rules"] = .array(rules)
    return tree
  }

  private static let knownVerbs = [
    "*", "get", "delete", "list", "create", "update", "patch", "watch", "proxy",
    "deletecollection", "use", "bind", "escalate", "impersonate",
  ]

  private static let pathVerbs = [
    "*", "get", "post", "put", "delete", "patch", "head", "options",
  ]

  private func verbs(_ flags: ParsedFlags) -> [String] {
    let requested = flags.list("verb")
    if requested.contains("*") { return ["*"] }
    return requested.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  private func labels(_ pairs: [String]) -> Value {
    var found = Fields()
    for pair in pairs {
      let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      found[String(parts[0])] = .string(parts.count > 1 ? String(parts[1]) : "")
    }
    return .object(found)
  }

  /// Returns one rule for each API group, sorted by group name.
  private func rules(
    _ verbs: [String], _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Value] {
    var names: [String] = []
    for name in flags.list("resource-name") where !names.contains(name) { names.append(name) }
    var groups = Fields()
    for text in flags.list("resource") {
      let (group, resource) = try resource(text, &kubectl)
      var members = groups[group]?.array ?? []
      if !members.contains(.string(resource)) { members.append(.string(resource)) }
      groups[group] = .array(members)
      if text == "*" { break }
    }
    return groups.map { group, members in
      var rule: Value = [
        "apiGroups": [.string(group)], "resources": members, "verbs": .strings(verbs),
      ]
      if !names.isEmpty { rule["resourceNames"] = .strings(names) }
      return rule
    }
  }

  /// Resolves a `--resource` value such as `deploy.apps/scale` to its group and
  /// `plural/subresource`.
  private func resource(
    _ text: String, _ kubectl: inout KubectlSession
  ) throws(Halt) -> (group: String, resource: String) {
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
      .map(String.init)
    let suffix = parts.count > 1 ? "/" + parts[1] : ""
    if parts[0].isEmpty {
      throw kubectl.fail("resource must be specified if apiGroup/subresource specified")
    }
    let dot = parts[0].firstIndex(of: ".")
    if parts[0] == "*" || parts[0].hasPrefix("*.") {
      return (dot.map { String(parts[0][parts[0].index(after: $0)...]) } ?? "", "*" + suffix)
    }
    guard let kind = kubectl.lookUpKind(parts[0]) else {
      throw .failure("the server doesn't have a resource type \(goQuoted(parts[0]))")
    }
    let resource = kubectl.resource(kind)
    return (resource.group, resource.plural + suffix)
  }
}
