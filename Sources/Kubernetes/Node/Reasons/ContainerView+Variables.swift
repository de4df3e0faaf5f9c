import Messages
import Resources
import Store
import Tree

// Which entries of a container's spec define a variable, and which of them have no effect.
extension ContainerView {
  package struct Definition {
    /// The entry, such as `env[1]`.
    package let field: String
    /// The ConfigMap or Secret that holds the value.
    package var source: (kind: Int, name: String, key: String)?
    /// The pod's own field, for the downward API.
    package var downward: String?

    package var title: String {
      source.map { Catalog.builtIn[$0.kind].resource.kind + " " + $0.name } ?? field
    }
  }

  /// The container's entry in its pod, such as `spec.containers[0]`.
  package var fieldPath: String {
    pod.spec.initContainers.firstIndex { $0.name == spec.name }.map { "spec.initContainers[\($0)]" }
      ?? "spec.containers[\(pod.spec.containers.firstIndex { $0.name == spec.name } ?? 0)]"
  }

  /// Returns the entries that define a variable, in the kubelet's order, so the last one wins.
  package func definitions(of name: String) -> [Definition] {
    var found: [Definition] = []
    for (index, entry) in (spec.rest["envFrom"]?.array ?? []).enumerated() {
      let prefix: String = entry["prefix"]?.string ?? ""
      let key = String(name.dropFirst(prefix.count))
      guard name.hasPrefix(prefix),
        let (source, object, _) = ContainerEnvironment.reference(
          entry, "configMapRef", "secretRef"),
        worker.configuration.data(source, object)?[key] != nil
      else { continue }
      found.append(Definition(field: "envFrom[\(index)]", source: (source.kind, object, key)))
    }
    for (index, variable) in spec.env.enumerated() where variable.name == name {
      let from: Value = variable.valueFrom
      var definition = Definition(field: "env[\(index)]")
      definition.downward =
        (from["fieldRef"]?["fieldPath"] ?? from["resourceFieldRef"]?["resource"])?.string
      if let (source, object, _) = ContainerEnvironment.reference(
        from, "configMapKeyRef", "secretKeyRef")
      {
        let key: String = (from["configMapKeyRef"] ?? from["secretKeyRef"])?["key"]?.string ?? ""
        guard worker.configuration.data(source, object)?[key] != nil else { continue }
        definition.source = (source.kind, object, key)
      }
      found.append(definition)
    }
    return found
  }

  /// The Service for which the kubelet sets a variable that the spec does not define.
  package func linkedService(of name: String, _ store: Store) -> String? {
    guard definitions(of: name).isEmpty else { return nil }
    return store.tables[Catalog.services].sorted().compactMap { $0 as? Object<Service> }
      .last { ServiceVariables.variables(of: pod, [$0])[name] != nil }?.name
  }

  /// Detects a variable that another entry overrides with a different value, or that holds an
  /// unexpanded reference.
  package func ineffectiveVariable(_ account: () -> ContainerAccount) -> Reason? {
    let hasReference: Bool = spec.env.contains { $0.value.utf8.contains(UInt8(ascii: "$")) }
    guard state.isRunning, hasReference || spec.rest["envFrom"] != nil else { return nil }
    for (name, value) in ContainerEnvironment.variables(of: self, services: [:]) {
      let all: [Definition] = definitions(of: name)
      guard let winner = all.last else { continue }
      // A value with spaces is usually a script, and `$$` is an escape.
      if let reference = VariableReference(in: value), !value.contains(where: \.isWhitespace),
        winner.source?.kind != Catalog.secrets,
        !spec.env.contains(where: { $0.name == name && $0.value.contains("$$") })
      {
        let account: ContainerAccount = account()
        if reference.isKubernetes || account.variables[reference.name] != nil,
          let reason = account.unexpanded(in: account.variables[name] ?? "")
        {
          return reason
        }
      }
      guard let loser = all.dropLast().last, let (kind, object, key) = loser.source,
        let item = worker.configuration.item(
          kind == Catalog.secrets ? .secret : .configMap, object), item.data?[key] != value
      else { continue }
      let account: ContainerAccount = account()
      let isEnv: Bool = spec.env.contains { $0.name == name }
      return Reason(
        account.subject, .overridden(.field(loser.field), by: .variable(name)),
        account.titled(
          Text(
            "takes \(name) from \(winner.title), not from \(loser.title), because \(isEnv ? "env overrides envFrom" : "the last envFrom entry wins")",
            "的 \(name) 取自 \(winner.title) 而不是 \(loser.title)，因为\(isEnv ? " env 会覆盖 envFrom" : "靠后的 envFrom 条目优先")"
          )), severity: .remark,
        fix: Text(
          "To use the value in \(loser.title), remove \(name) from \(winner.title)",
          "要使用 \(loser.title) 中的值，请从 \(winner.title) 中去掉 \(name)"),
        evidence: [description(of: item, shows: key + ":")]
          + account.specEvidence(isEnv ? "name: " + name : "envFrom:"))
    }
    return nil
  }
}
