import Cluster
import Flags
import Messages
import Resources
import Simulation
import Tree

/// `kubectl top node` and `top pod`, which show resource usage from metrics-server.
struct TopVerb: Verb {
  let path: [String]
  let aliases: [String]
  let flags: [FlagSpec]

  private static let shared = [
    FlagSpec.labelSelector, FlagSpec.noHeaders, FlagSpec("sort-by"),
    FlagSpec("show-capacity", nil, .bool),
    FlagSpec("use-protocol-buffers", nil, .bool, default: "true"),
  ]

  static let node = TopVerb(path: ["top", "node"], aliases: ["nodes", "no"], flags: shared)
  static let pod = TopVerb(
    path: ["top", "pod"], aliases: ["pods", "po"],
    flags: shared + [
      FlagSpec.allNamespaces, FlagSpec.fieldSelector, FlagSpec("containers", nil, .bool),
      FlagSpec("sum", nil, .bool),
    ])

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let isForNodes = path[1] == "node"
    if flags.positional.count > 1 {
      throw usageError("\(path[1]) [NAME | -l label]")
    }
    let sort = flags.string("sort-by")
    if !sort.isEmpty, sort != "cpu", sort != "memory" {
      throw kubectl.fail("--sort-by accepts only cpu or memory")
    }
    let name = flags.positional.first ?? ""
    if !name.isEmpty, !flags.string("selector").isEmpty || flags.isSet("field-selector") {
      throw kubectl.fail(
        "only one of NAME or \(isForNodes ? "--selector" : "selector") can be provided")
    }
    // Discovery comes first and shows whether the server can be reached.
    if let status = try kubectl.getNonResource("/api?timeout=32s").failure {
      throw kubectl.fail(status)
    }
    let group = isForNodes ? "nodes.metrics.k8s.io" : "pods.metrics.k8s.io"
    guard let kind = kubectl.lookUpKind(group) else {
      let reason = Reason(
        .command, .unavailable(.program("metrics-server")),
        Text(
          "No working metrics-server provides the API that top reads",
          "没有正常工作的 metrics-server 提供 top 所需的 API"), fix: Text("Install or repair it", "安装或修复它"),
        evidence: [Evidence("kubectl api-resources").lacking("metrics.k8s.io")])
      let key = ObjectKey("kube-system", "metrics-server")
      kubectl.system.explain(reason.blocked(by: .object(kind: Catalog.deployments, key)))
      throw kubectl.fail("Metrics API not available")
    }
    return isForNodes
      ? try showNodes(name, kind, flags, &kubectl) : try showPods(name, kind, flags, &kubectl)
  }

  /// Gets the named object, or lists those that match the selectors if `name` is empty.
  private func fetch(
    _ name: String, _ kind: Int, _ namespace: String, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> [any Record] {
    var request = Request(name.isEmpty ? .list : .get, kind, namespace: namespace, name: name)
    if name.isEmpty {
      request.labelSelector = flags.string("selector")
      if !namespace.isEmpty || flags.isSet("field-selector") {
        request.fieldSelector = flags.string("field-selector")
      }
    }
    let response = try kubectl.requireSuccess(request)
    if case .list(let list) = response.body { return list.records }
    return response.record.map { [$0] } ?? []
  }

  // MARK: Nodes

  private func showNodes(
    _ name: String, _ kind: Int, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Int32 {
    let metrics = try fetch(name, kind, "", flags, &kubectl).compactMap {
      $0 as? Object<NodeMetrics>
    }
    guard !metrics.isEmpty else { throw kubectl.fail("metrics not available yet") }
    let nodes = try fetch(name, Catalog.nodes, "", flags, &kubectl).compactMap {
      $0 as? Object<Node>
    }
    let sorted = Self.sorted(metrics, by: flags.string("sort-by"), { $0.body.usage[$1] ?? .zero }) {
      $0.name.precedes($1.name)
    }
    var rows = [["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)", ""]]
    if flags.bool("no-headers") { rows = [] }
    for entry in sorted {
      let node = nodes.first { $0.name == entry.name }
      let available = flags.bool("show-capacity") ? node?.status.capacity : node?.status.allocatable
      var row = [entry.name]
      for resource in ["cpu", "memory"] {
        let usage = entry.body.usage[resource] ?? .zero
        row.append(Self.amount(resource, usage))
        guard let total = available?[resource], total > .zero else { continue }
        row.append("\(usage.clampedMilliValue.percent(of: total.clampedMilliValue))%")
      }
      rows.append(row + [""])
    }
    for node in nodes where !metrics.contains(where: { $0.name == node.name }) {
      rows.append([node.name] + Array(repeating: "<unknown>", count: 4) + [""])
    }
    kubectl.write(TableWriter.text(rows))
    return 0
  }

  // MARK: Pods

  private func showPods(
    _ name: String, _ kind: Int, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Int32 {
    let showsAll = flags.bool("all-namespaces")
    let namespace = showsAll ? "" : kubectl.namespace
    let metrics = try fetch(name, kind, namespace, flags, &kubectl)
      .compactMap { $0 as? Object<PodMetrics> }
    if metrics.isEmpty {
      try failIfPodsLackMetrics(namespace, flags, &kubectl)
      kubectl.warn(
        showsAll ? "No resources found" : "No resources found in \(namespace) namespace.")
      return 0
    }
    let sort = flags.string("sort-by")
    let sorted = Self.sorted(metrics, by: sort, { $0.body.total($1) }) { $0.key < $1.key }
    let showsContainers = flags.bool("containers")
    var rows: [[String]] = []
    let prefixHeaders = (showsAll ? ["NAMESPACE"] : []) + (showsContainers ? ["POD"] : [])
    if !flags.bool("no-headers") {
      rows.append(prefixHeaders + ["NAME", "CPU(cores)", "MEMORY(bytes)", ""])
    }
    for pod in sorted {
      let start = (showsAll ? [pod.namespace] : []) + [pod.name]
      guard showsContainers else {
        rows.append(start + Self.amounts { pod.body.total($0) })
        continue
      }
      let containers = Self.sorted(pod.body.containers, by: sort, { $0.usage[$1] ?? .zero }) {
        $0.name.precedes($1.name)
      }
      for container in containers {
        rows.append(start + [container.name] + Self.amounts { container.usage[$0] ?? .zero })
      }
    }
    if flags.bool("sum") {
      let start = Array(repeating: "", count: prefixHeaders.count + 1)
      rows.append(start + ["________", "________", ""])
      rows.append(
        start
          + Self.amounts { resource in
            metrics.reduce(Quantity.zero) { $0 + $1.body.total(resource) }
          })
    }
    kubectl.write(TableWriter.text(rows))
    return 0
  }

  /// Fails if pods match but have no metrics. The message depends on whether any pod is more than
  /// two minutes old.
  private func failIfPodsLackMetrics(
    _ namespace: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let pods = try fetch("", Catalog.pods, namespace, flags, &kubectl)
    guard !pods.isEmpty else { return }
    let now = kubectl.system.now().unixSeconds
    for pod in pods {
      let age = now - (pod.metadata.creationTimestamp?.unixSeconds ?? now)
      if age > 120 {
        throw kubectl.fail(
          "Metrics not available for pod \(pod.namespace)/\(pod.name), age: \(GoDuration(seconds: age).text)"
        )
      }
    }
    throw kubectl.fail("metrics not available yet")
  }

  // MARK: Cells

  private static func amount(_ resource: String, _ quantity: Quantity) -> String {
    resource == "cpu" ? "\(quantity.milliValue)m" : "\(quantity.value >> 20)Mi"
  }

  private static func amounts(_ usage: (String) -> Quantity) -> [String] {
    [amount("cpu", usage("cpu")), amount("memory", usage("memory")), ""]
  }

  /// Sorts by usage of `resource`, highest first. `precedes` breaks ties, and gives the whole order
  /// if `resource` is empty.
  private static func sorted<Item>(
    _ items: [Item], by resource: String, _ usage: (Item, String) -> Quantity,
    _ precedes: (Item, Item) -> Bool
  ) -> [Item] {
    items.sorted { left, right in
      guard !resource.isEmpty else { return precedes(left, right) }
      let first = usage(left, resource)
      let second = usage(right, resource)
      return first == second ? precedes(left, right) : second < first
    }
  }
}
