import Cluster
import Resources
import Tree

// API objects with their owners, endpoints or neighbors.
extension ChangePicture {
  func rows(ofKind kind: Int, _ key: ObjectKey) -> [Row] {
    if kind == Catalog.nodes {
      let exists: Bool = world.api.store.get(kind, key) != nil
      return exists
        ? machines(marking: key.name) : machines(marking: "") + marking([], orGone: key.name)
    }
    let title: String = world.api.type(kind).resource.kind + " " + key.name
    guard let record = world.api.store.get(kind, key) else {
      let last: (any Record)? = world.api.store.history.reversed().prefix(2_000)
        .first { $0.kind == kind && $0.key == key }?.old
      if let last, owner(of: last) == nil, Panorama.kinds.contains(kind) {
        // What a deleted owner leaves behind is for the garbage collector.
        return marking([], orGone: title) + family(of: last, marking: "").dropFirst()
      }
      let rows: [Row] =
        last.flatMap(owner).map { family(of: $0, marking: "") } ?? neighbors(kind, key)
      return marking(rows, orGone: title)
    }
    if let service = record as? Object<Service> { return endpoints(of: service) }
    if Panorama.kinds.contains(kind) {
      return family(of: record, marking: record.uid)
    }
    let tree: Value = record.tree
    if kind == Catalog.autoscalers, let name = tree.value(at: ".spec.scaleTargetRef.name")?.string,
      let target = world.api.store.get(Catalog.deployments, ObjectKey(key.namespace, name))
    {
      return [row(record, isMarked: true)] + family(of: target, marking: "")
    }
    let services: [Row] = Set(Self.backends(in: key.namespace.isEmpty ? [:] : tree["spec"] ?? [:]))
      .sorted { $0.precedes($1) }.map {
        let service = world.api.store.get(Catalog.services, ObjectKey(key.namespace, $0))
        return service.map { row($0, branch: "→ ") }
          ?? Row(branch: "→ ", cells: ["Service " + $0, say("(doesn't exist)", "（不存在）")])
      }
    return services.isEmpty ? neighbors(kind, key) : [row(record, isMarked: true)] + services
  }

  /// The Services that an Ingress or a route names.
  private static func backends(in value: Value) -> [String] {
    let own: [Value] = (value["service"].map { [$0] } ?? []) + (value["backendRefs"]?.array ?? [])
    let parts: [Value] = value.array ?? value.object?.map(\.value) ?? []
    return own.compactMap { $0["name"]?.string } + parts.flatMap(backends)
  }

  private func neighbors(_ kind: Int, _ key: ObjectKey) -> [Row] {
    let namespace: String? = key.namespace.isEmpty ? nil : key.namespace
    let all: [any Record] = world.api.store.tables[kind].sorted(namespace: namespace)
    // A long list is mostly the cluster's own objects, such as its ClusterRoles.
    return (all.count > 12 ? all.filter { $0.key == key } : all).map {
      row($0, isMarked: $0.key == key)
    }
  }

  private func owner(of record: any Record) -> (any Record)? {
    guard let reference = record.metadata.controller else { return nil }
    return Panorama.kinds.lazy
      .compactMap { world.api.store.get($0, ObjectKey(record.namespace, reference.name)) }
      .first { $0.uid == reference.uid }
  }

  /// The tree of owners and dependents that an object belongs to.
  private func family(of record: any Record, marking uid: String) -> [Row] {
    var root: any Record = record
    for _ in 0..<3 { root = owner(of: root) ?? root }
    let dependents: [String: [any Record]] = Dictionary(
      grouping: Panorama.kinds.flatMap {
        world.api.store.tables[$0].sorted(namespace: record.namespace)
      }
    ) { $0.metadata.controller?.uid ?? "" }
    func rows(_ record: any Record, branch: String, indent: String, depth: Int) -> [Row] {
      // A Deployment keeps its old ReplicaSets, which are empty.
      let parts: [any Record] = (depth < 3 ? dependents[record.uid] ?? [] : []).filter {
        $0.uid == uid || dependents[$0.uid] != nil
          || ($0 as? Object<ReplicaSet>)?.spec.replicas != 0
      }
      return [row(record, branch: branch, isMarked: record.uid == uid)]
        + parts.indices.flatMap { index in
          let isLast: Bool = index == parts.count - 1
          return rows(
            parts[index], branch: indent + (isLast ? "└ " : "├ "),
            indent: indent + (isLast ? "  " : "│ "), depth: depth + 1)
        }
    }
    return rows(root, branch: "", indent: "", depth: 0)
  }

  private func endpoints(of service: Object<Service>) -> [Row] {
    let endpoints: [Endpoint] = world.api.store.tables[Catalog.endpointSlices]
      .sorted(namespace: service.namespace) {
        $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
      }
      .flatMap { ($0 as? Object<EndpointSlice>)?.body.endpoints ?? [] }
    let rows: [Row] = endpoints.map { endpoint in
      let isReady: Bool = endpoint.conditions.ready != false
      return Row(
        branch: isReady ? "→ " : "✗ ",
        cells: [
          endpoint.title, endpoint.addresses.joined(separator: ","),
          isReady ? say("ready", "就绪") : say("not ready", "未就绪"),
        ])
    }
    return [row(service, isMarked: true)]
      + (rows.isEmpty ? [Row(branch: "→ ", cells: [say("no endpoints", "没有端点")])] : rows)
  }

  private func row(_ record: any Record, branch: String = "", isMarked: Bool = false) -> Row {
    var cells: [String] = [record.resource.kind + " " + record.name]
    if let pod = record as? Object<Pod> {
      let summary: Pod.Summary = pod.body.summary(pod.metadata)
      let node: String = pod.spec.nodeName
      let restarts: Int32 = summary.restarts
      cells += [
        // A lost node's containers keep their last status, although the pod is marked not ready.
        summary.reason == "Running" && summary.ready == summary.total && !pod.isMarkedReady
          ? say("not ready", "未就绪") : "\(summary.ready)/\(summary.total) \(summary.reason)",
        (node.isEmpty ? say("no node", "未调度") : node)
          + (restarts == 0 ? "" : say(", restarts: \(restarts)", "，重启 \(restarts) 次")),
      ]
    } else if let service = record as? Object<Service> {
      cells += [service.spec.clusterIP, service.spec.type == "ClusterIP" ? "" : service.exposure]
    } else if record.metadata.isBeingDeleted {
      cells.append("Terminating")
    } else if !(record is Object<Job>), let desired = record.progress.split(separator: "/").last {
      // The ready count lags behind the pods that are drawn below it, until a controller reports.
      cells.append(say("wants \(desired)", "期望 \(desired) 个"))
    } else {
      cells.append(record.progress.isEmpty ? state(of: record.tree) : record.progress)
    }
    return Row(branch: branch, cells: cells, isMarked: isMarked)
  }

  private func state(of tree: Value) -> String {
    if let target = tree.value(at: ".spec.metrics[0].resource.target.averageUtilization") {
      let now: Value? = tree.value(
        at: ".status.currentMetrics[0].resource.current.averageUtilization")
      return "\(now?.brief ?? "?")%/\(target.brief)%"
    }
    func words(_ list: Value?) -> String {
      (list?.array ?? []).compactMap { ($0["name"] ?? $0).string }.joined(separator: ",")
    }
    if let role = tree["roleRef"]?["name"]?.string { return words(tree["subjects"]) + " → " + role }
    if let rules = tree["rules"]?.array {
      return rules.map { words($0["verbs"]) + " " + words($0["resources"]) }.joined(separator: "; ")
    }
    let hosts: [String] = (tree["spec"]?["rules"]?.array ?? []).compactMap { $0["host"]?.string }
    let paths: [String] = [
      ".status.phase", ".spec.volumeName",
      ".status.loadBalancer.ingress[0].ip",
      ".status.addresses[0].value",
    ]
    return (hosts + paths.compactMap { tree.value(at: $0)?.string }).joined(separator: " ")
  }
}
