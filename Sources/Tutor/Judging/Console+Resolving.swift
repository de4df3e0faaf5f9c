import Cluster
import Console
import Resources
import Snapshots
import Tree

/// The objects of a kind that are in a namespace and match a label selector.
package struct ObjectSelection: Hashable, Sendable {
  package let kind: String
  /// `*` for all namespaces.
  package let namespace: String
  package let selector: String

  package init(kind: String, namespace: String, selector: String) {
    self.kind = kind
    self.namespace = namespace
    self.selector = selector
  }
}

/// Looks up API objects for a task's checks, and normalizes them so that equivalent configurations
/// produce the same tree. A `Record` is an object in the API server's store.
extension Console {
  /// The selected objects that are not being deleted; nil for an unknown kind.
  package func records(_ selection: ObjectSelection) -> [any Record]? {
    guard let index = snapshot.kind(selection.kind),
      let selector = try? Selector(parsing: selection.selector)
    else { return nil }
    let isScoped = world.api.type(index).resource.isNamespaced && selection.namespace != "*"
    return world.api.store.tables[index].sorted(namespace: isScoped ? selection.namespace : nil)
      .filter { !$0.isBeingDeleted && selector.matches($0.metadata.labels) }
  }

  /// The stored object with a reference such as `pod/web` or `dev:pod/web`.
  package func record(_ name: String) -> (any Record)? {
    snapshot.object(name).flatMap { world.api.store.get($0.kind, $0.key) }
  }

  private func records(_ kind: String, in namespace: String) -> [any Record] {
    records(ObjectSelection(kind: kind, namespace: namespace, selector: "")) ?? []
  }

  // MARK: Objects

  /// An object with its percentages, named ports, label selectors and containers resolved.
  package func resolved(_ record: any Record) -> Value {
    var tree = record.tree.rewritingFields { name, value in
      ["selector", "labelSelector", "podSelector", "namespaceSelector"].contains(name)
        ? value.preferringMatchLabels : value
    }
    switch record.resource.plural {
    case "deployments":
      let path = ["spec", "strategy", "rollingUpdate"]
      tree.scale(path + ["maxSurge"], to: tree[["spec", "replicas"]], roundingUp: true)
      tree.scale(path + ["maxUnavailable"], to: tree[["spec", "replicas"]], roundingUp: false)
    case "poddisruptionbudgets":
      for name in ["minAvailable", "maxUnavailable"] {
        tree.scale(["spec", name], to: tree[["status", "expectedPods"]], roundingUp: true)
      }
    case "services": tree = resolvingTargetPorts(of: tree, in: record.namespace)
    case "ingresses": tree = resolvingBackends(of: tree, in: record.namespace)
    case "secrets": tree["stringData"] = tree["data"]?.base64Decoded
    default: break
    }
    guard let path = record.podSpecPath, var spec = tree[path] else { return tree }
    for list in ["initContainers", "containers"] where spec[list] != nil {
      spec[list] = .array(containers(of: record, in: [list]).map(\.tree))
    }
    spec["automountServiceAccountToken"] = spec["automountServiceAccountToken"] ?? true
    tree.set(path[...], to: spec)
    return tree
  }

  /// - Parameter lists: `containers`, `initContainers` or both.
  func containers(of record: any Record, in lists: [String]) -> [ResolvedContainer] {
    guard let path = record.podSpecPath, let spec = record.tree[path] else { return [] }
    return lists.flatMap(spec.list(_:)).map {
      ResolvedContainer(container: $0, podSpec: spec, namespace: record.namespace, console: self)
    }
  }

  private func resolvingTargetPorts(of service: Value, in namespace: String) -> Value {
    let selector = service[["spec", "selector"]]?.labelSelector ?? .nothing
    return service.rewritingFields { field, value in
      guard field == "targetPort", let name = value.string else { return value }
      let pods = records("pods", in: namespace).filter { selector.matches($0.metadata.labels) }
      let containers = pods.flatMap { $0.tree["spec"]?.list("containers") ?? [] }
      return containers.compactMap { $0.containerPort(named: name) }.first ?? value
    }
  }

  /// Gives each Service port in an Ingress both its name and its number.
  private func resolvingBackends(of ingress: Value, in namespace: String) -> Value {
    ingress.rewritingFields { field, backend in
      guard field == "service", let reference = backend["port"] else { return backend }
      let ports = tree(of: "\(namespace):service/\(backend.text("name"))")?["spec"]?.list("ports")
      let port = ports?.first {
        reference["name"] == nil
          ? $0["port"] == reference["number"] : $0["name"] == reference["name"]
      }
      guard let port else { return backend }
      var backend = backend
      backend.set("port", "number", to: port["port"])
      backend.set("port", "name", to: port["name"])
      return backend
    }
  }

  // MARK: Workloads

  /// The topmost controller of an object, such as a pod's Deployment; the object itself if it has none.
  func workload(of record: any Record) -> any Record {
    var top = record
    // Owner references can form a cycle.
    for _ in 0..<4 {
      guard let reference = top.metadata.controller,
        let owner = self.record("\(top.namespace):\(reference.kind)/\(reference.name)"),
        !(owner is CustomObject)
      else { break }
      top = owner
    }
    return top
  }

  /// The pods of a workload that are not being deleted, or the pod itself.
  package func pods(of owner: any Record) -> [Object<Pod>] {
    records("pods", in: owner.namespace).compactMap { $0 as? Object<Pod> }.filter {
      $0.uid == owner.uid || $0.controllerUID == owner.uid || workload(of: $0).uid == owner.uid
    }
  }

  /// True when a workload has exactly its desired number of pods, at least one, and all of them are
  /// updated and ready. Failed pods are ignored.
  /// - Parameter replicas: the required number of pods, if any.
  func isRolledOut(_ name: String, replicas: Int?) -> Bool {
    guard let record = record(name), !record.isBeingDeleted else { return false }
    let tree = record.tree
    let pods = pods(of: record).filter { $0.status.phase != "Failed" }
    let status = tree["status"] ?? .null
    let desired = tree[["spec", "replicas"]] ?? status["desiredNumberScheduled"] ?? 1
    // Only these kinds report how many pods have the current template.
    let hasRevisions = ["deployments", "statefulsets", "daemonsets"].contains(
      record.resource.plural)
    let updated = status["updatedReplicas"] ?? status["updatedNumberScheduled"]
    let isCurrent =
      updated == desired && status["observedGeneration"] == tree[["metadata", "generation"]]
    return (isCurrent || !hasRevisions) && !pods.isEmpty && desired == .int(Int64(pods.count))
      && pods.count == replicas ?? pods.count && pods.allSatisfy { $0.isReady }
  }

  /// The ready endpoints of a Service, each with its pod, that pod's workload and the target ports.
  func backends(of service: any Record) -> Value {
    let slices = ObjectSelection(
      kind: "endpointslices", namespace: service.namespace,
      selector: "kubernetes.io/service-name=" + service.name)
    var backends: [Value] = []
    for slice in (records(slices) ?? []).map({ $0.tree }) {
      let ports = Value.array(slice.list("ports").compactMap { $0["port"] })
      for endpoint in slice.list("endpoints") where endpoint[["conditions", "ready"]] != false {
        var backend: Value = ["ports": ports]
        backend["address"] = endpoint["addresses"]?[0]
        if let name = endpoint["targetRef"]?.text("name"),
          let pod = record("\(service.namespace):pod/\(name)")
        {
          let owner = workload(of: pod)
          backend["pod"] = .string(name)
          backend["labels"] = pod.metadata.labels.tree
          backend["workload"] = .string(owner.resource.singular + "/" + owner.name)
        }
        backends.append(backend)
      }
    }
    return .array(backends)
  }

  // MARK: Quotas

  /// The lowest limit for each resource among the quotas that apply to everything in a namespace.
  func quota(of namespace: String) -> Value {
    var limits = Fields()
    for spec in records("resourcequotas", in: namespace).compactMap({ $0.tree["spec"] })
    where spec.list("scopes").isEmpty && spec["scopeSelector"] == nil {
      for (key, limit) in spec["hard"]?.object ?? Fields() {
        // `cpu` is a synonym of `requests.cpu`, and `count/pods` of `pods`.
        let isRequest = ["cpu", "memory", "ephemeral-storage"].contains(key)
        let unprefixed = String(key.dropFirst(key.hasPrefix("count/") ? "count/".count : 0))
        let name = isRequest ? "requests." + key : unprefixed
        if let known = limits[name]?.quantity, known <= limit.quantity ?? known { continue }
        limits[name] = limit
      }
    }
    return .object(limits)
  }
}

extension Record {
  var podSpecPath: [String]? {
    switch resource.plural {
    case "pods": ["spec"]
    case "cronjobs": ["spec", "jobTemplate", "spec", "template", "spec"]
    case "deployments", "replicasets", "replicationcontrollers", "statefulsets", "daemonsets",
      "jobs":
      ["spec", "template", "spec"]
    default: nil
    }
  }
}

extension Value {
  /// The tree with every field, at any depth, replaced by what `rewrite` returns for its name and value.
  fileprivate func rewritingFields(_ rewrite: (String, Value) -> Value) -> Value {
    switch self {
    case .array(let items): .array(items.map { $0.rewritingFields(rewrite) })
    case .object(let fields):
      .object(Fields(fields.map { ($0.key, rewrite($0.key, $0.value.rewritingFields(rewrite))) }))
    default: self
    }
  }

  /// A label selector with each `In` of one value moved to `matchLabels`.
  fileprivate var preferringMatchLabels: Value {
    guard let terms = self["matchExpressions"]?.array else { return self }
    var selector = self
    var others: [Value] = []
    for term in terms {
      let path = ["matchLabels", term.text("key")]
      if term["operator"] == "In", term.list("values").count == 1, selector[path] == nil {
        selector.set(path[...], to: term["values"]?[0])
      } else {
        others.append(term)
      }
    }
    selector["matchExpressions"] = others.isEmpty ? nil : .array(others)
    return selector
  }

  /// Replaces a percentage at `path` with that share of `total`.
  fileprivate mutating func scale(_ path: [String], to total: Value?, roundingUp: Bool) {
    guard let text = self[path]?.string, let total = total?.int,
      let number = try? IntOrString.string(text).scaled(to: Int(total), roundingUp: roundingUp)
    else { return }
    set(path[...], to: .int(Int64(number)))
  }
}
