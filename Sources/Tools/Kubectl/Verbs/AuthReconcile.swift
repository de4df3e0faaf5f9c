import Cluster
import Flags
import Tree

/// `kubectl auth reconcile`: adds missing rules and subjects (component-helpers, `auth/rbac/reconciliation`).
struct AuthReconcile: Verb {
  let path: [String] = ["auth", "reconcile"]
  let flags: [FlagSpec] =
    FlagSpec.files + FlagSpec.output + [
      FlagSpec.dryRun, FlagSpec("remove-extra-permissions", nil, .bool),
      FlagSpec("remove-extra-subjects", nil, .bool),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.hasFiles { throw kubectl.fail("must specify one of -f and -k") }
    if !flags.positional.isEmpty { throw kubectl.fail("no arguments are allowed") }
    _ = try kubectl.dryRun(flags)
    for object in try kubectl.manifests(flags)
    where object.resource.group == "rbac.authorization.k8s.io" {
      try reconcile(object, flags, &kubectl)
    }
    return 0
  }

  private func reconcile(
    _ object: ManifestObject, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  )
    throws(Halt)
  {
    // kubectl reads these files without a REST mapping, so it adds no namespace.
    if object.resource.isNamespaced, flags.dryRun != .client,
      object.document?.value.has("metadata", "namespace") == false
    {
      throw kubectl.fail("resource name may not be empty")
    }
    let found = try kubectl.request(object.target.request(.get))
    if let status = found.failure, status.code != 404 { throw kubectl.fail(status) }
    let isBinding = object.resource.kind.hasSuffix("Binding")
    let field = isBinding ? "subjects" : "rules"
    // `roleRef` is immutable, so a binding to another role must be deleted and created again.
    let isReplaced =
      found.tree.map {
        $0["roleRef"]?["kind"] != object.tree["roleRef"]?["kind"]
          || $0["roleRef"]?["name"] != object.tree["roleRef"]?["name"]
      } ?? false
    let live = isReplaced ? nil : found.tree
    let desired = object.tree.items(field)
    let present = live?.items(field) ?? []
    let uncovered = isBinding ? Self.subjects : Self.rules
    let missing: [Value] =
      if isReplaced {
        []
      } else if live == nil {
        desired
      } else {
        uncovered(desired, present)
      }
    let removes = flags.bool(isBinding ? "remove-extra-subjects" : "remove-extra-permissions")
    let extra = removes ? uncovered(present, desired) : []
    var tree = live ?? object.tree
    if !missing.isEmpty || !extra.isEmpty {
      tree[field] = .array(removes ? desired : present + missing)
    }
    for part in ["labels", "annotations"] {
      for (key, value) in object.tree.members("metadata", part)
      where !tree.has("metadata", part, key) {
        tree.set("metadata", part, key, to: value)
      }
    }
    let isProtected =
      live?.text("metadata", "annotations", "rbac.authorization.kubernetes.io/autoupdate")
      == "false"
    if tree != live, !isProtected, flags.dryRun == .none {
      if isReplaced { _ = try kubectl.requireSuccess(object.target.request(.delete)) }
      _ = try kubectl.requireSuccess(
        try kubectl.write(
          live == nil ? .create : .update, object.kind, object.namespace,
          live == nil ? "" : object.name, tree, flags))
    }
    try kubectl.report(tree, "reconciled", flags)
    if tree == live { return }
    if isProtected { return kubectl.warn("\treconciliation opted out of via annotation") }
    let operation =
      if isReplaced {
        "recreate"
      } else if live == nil {
        "create"
      } else {
        "update"
      }
    kubectl.warn("\treconciliation required " + operation)
    for (title, items) in [("missing \(field) added", missing), ("extra \(field) removed", extra)]
    where !items.isEmpty {
      kubectl.warn("\t\(title):")
      for item in items {
        kubectl.warn("\t\t" + (isBinding ? Self.text(subject: item) : Self.text(rule: item)))
      }
    }
  }

  private static func subjects(_ desired: [Value], notIn present: [Value]) -> [Value] {
    desired.filter { subject in
      !present.contains { other in
        ["kind", "name", "namespace"].allSatisfy { other[$0] == subject[$0] }
      }
    }
  }

  /// Splits the desired rules into single permissions, and returns those that no present rule
  /// grants.
  private static func rules(_ desired: [Value], notIn present: [Value]) -> [Value] {
    let fields = ["apiGroups", "resources", "verbs", "resourceNames", "nonResourceURLs"]
    let singles = desired.flatMap { rule in
      fields.filter { !rule.items($0).isEmpty }.reduce([rule]) { parts, field in
        parts.flatMap { part in
          rule.items(field).map { item -> Value in
            var part = part
            part[field] = [item]
            return part
          }
        }
      }
    }
    return singles.filter { single in
      !present.contains { rule in
        fields.allSatisfy { field in
          let granted = rule.items(field)
          guard let item = single.items(field).first else {
            return field != "resourceNames" || granted.isEmpty
          }
          return granted.contains(item)
            || (field == "resourceNames" ? granted.isEmpty : granted.contains("*"))
        }
      }
    }
  }

  private static func text(subject: Value) -> String {
    "{Kind:\(subject.text("kind")) APIGroup:\(subject.text("apiGroup")) Name:\(subject.text("name")) Namespace:\(subject.text("namespace"))}"
  }

  private static func text(rule: Value) -> String {
    let fields = [
      ("Verbs", "verbs"), ("APIGroups", "apiGroups"), ("Resources", "resources"),
      ("ResourceNames", "resourceNames"), ("NonResourceURLs", "nonResourceURLs"),
    ]
    return "{"
      + fields.map { "\($0.0):[\(rule.texts($0.1).joined(separator: " "))]" }.joined(separator: " ")
      + "}"
  }
}
