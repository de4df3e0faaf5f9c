import Cluster
import Flags
import Resources
import Simulation
import Tree

extension KubectlSession {
  /// Resolves `POD` or `TYPE/NAME` to pods. For a workload or Service, returns its best pod (see
  /// `PodOrder`), or every pod if `all` is true.
  /// - Parameter verb: `logs`, `exec` or `attach`, which selects the error messages and the
  ///   timeout.
  mutating func pods(named argument: String, all: Bool, verb: String) throws(Halt) -> [Value] {
    let parts = argument.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    var kind = Catalog.pods
    if parts.count == 2 { kind = try self.kind(named: parts[0]) }
    if parts.count > 2 {
      throw fail("arguments in resource/name form may not have more than one slash")
    }
    let resource = resource(kind)
    let name = parts.last ?? ""
    let response = try request(
      Request(.get, kind, namespace: namespace(for: resource), name: name))
    if let status = response.failure {
      if verb == "logs", status.reason == "NotFound" {
        throw fail(
          "error from server (NotFound): \(status.message) in namespace \(goQuoted(namespace))")
      }
      throw fail(status)
    }
    guard let tree = response.record?.tree else { return [] }
    if kind == Catalog.pods { return [tree] }
    let selector = selectorText(of: tree)
    if selector.isEmpty {
      let type = "*\(resource.version).\(resource.kind)"
      let reason =
        resource.groupResource == "services"
        ? "invalid service '\(name)': Service is defined without a selector"
        : "selector for \(type) not implemented"
      throw fail(
        "cannot \(verb == "logs" ? "get the logs from" : "attach to") \(type): \(reason)")
    }
    let pods = try podsOf(selector: selector, namespace: namespace)
    guard let first = pods.first else {
      system.explain(blockedBy: .object(kind: kind, ObjectKey(namespace, name)))
      try system.sleep(.seconds(verb == "logs" ? 20 : 60))
      throw fail("timed out waiting for the condition")
    }
    if all { return pods }
    if pods.count > 1, verb == "logs" {
      warn("Found \(pods.count) pods, using pod/\(first.name)")
    }
    return [first]
  }

  private func selectorText(of tree: Value) -> String {
    guard let selector = tree.at("spec", "selector") else { return "" }
    if selector.has("matchLabels") || selector.has("matchExpressions") {
      return SelectorText.text(selector)
    }
    let pairs = selector.object ?? Fields()
    return pairs.isEmpty ? "" : pairs.labelText
  }

  /// Lists the pods that match a label selector, sorted by `PodOrder`.
  mutating func podsOf(selector: String, namespace: String) throws(Halt) -> [Value] {
    var apiRequest = Request(.list, Catalog.pods, namespace: namespace)
    apiRequest.labelSelector = selector
    let response = try request(apiRequest)
    if let status = response.failure {
      var query = TargetQuery()
      query.labelSelector = selector
      throw fail(enhanced(status, resource(Catalog.pods), query))
    }
    guard case .list(let list) = response.body else { return [] }
    let pods = list.records.map(\.tree)
    let keys = pods.map(PodOrder.key)
    let order = pods.indices.sorted {
      keys[$0] == keys[$1] ? $0 < $1 : keys[$0].lexicographicallyPrecedes(keys[$1])
    }
    return order.map { pods[$0] }
  }

  /// Requests a pod subresource such as `exec`, `attach` or `log`, and throws if the API server
  /// rejects the request.
  mutating func connect(to pod: Value, _ subresource: String) throws(Halt) {
    var apiRequest = Request(
      subresource == "log" ? .get : .create, Catalog.pods,
      namespace: pod.text("metadata", "namespace"), name: pod.name)
    apiRequest.subresource = subresource
    _ = try requireSuccess(apiRequest)
  }

  /// Returns the name from `--container` or the default container, and whether the pod has it.
  mutating func container(
    of pod: Value, _ flags: ParsedFlags
  ) -> (name: String, isThere: Bool) {
    var name = flags.string("container")
    if name.isEmpty { name = defaultContainer(of: pod, announced: !flags.bool("quiet")) }
    return (name, pod.allContainers.contains { $0.text("name") == name })
  }

  /// Returns the container to use without `--container`. If `announced` is true, prints a notice
  /// when the choice is ambiguous.
  mutating func defaultContainer(of pod: Value, announced: Bool) -> String {
    let containers = pod.items("spec", "containers").map { $0.text("name") }
    let initContainers = pod.items("spec", "initContainers").map { $0.text("name") }
    let annotated = pod.text("metadata", "annotations", "kubectl.kubernetes.io/default-container")
    if (containers + initContainers).contains(annotated) { return annotated }
    let first = containers.first ?? ""
    if announced, containers.count + initContainers.count > 1 {
      let all = containers + initContainers.map { $0 + " (init)" }
      warn("Defaulted container \(goQuoted(first)) out of: \(all.joined(separator: ", "))")
    }
    return first
  }
}

/// The order in which `logs` and `exec` prefer pods: scheduled, running, ready, ready longest, most
/// restarted, oldest.
private enum PodOrder {
  /// Returns a lexicographic sort key. The smallest key is preferred.
  static func key(_ pod: Value) -> [Int64] {
    let phases: [String] = ["Running", "Unknown", "Pending"]
    let ready = pod.items("status", "conditions").first { $0.text("type") == "Ready" }
    let isReady = ready?.text("status") == "True"
    let since = (try? Timestamp(parsing: ready?.text("lastTransitionTime") ?? ""))?.seconds
    let restarts = pod.items("status", "containerStatuses").map { $0.int("restartCount") }.max()
    let created = (try? Timestamp(parsing: pod.text("metadata", "creationTimestamp")))?.seconds
    return [
      pod.text("spec", "nodeName").isEmpty ? 1 : 0,
      Int64(phases.firstIndex(of: pod.text("status", "phase")) ?? 3),
      isReady ? 0 : 1, isReady ? since ?? Int64.max : 0, -(restarts ?? 0), created ?? Int64.max,
    ]
  }
}

extension Value {
  /// A pod's regular, init and ephemeral containers.
  var allContainers: [Value] {
    ["containers", "initContainers", "ephemeralContainers"].flatMap { items("spec", $0) }
  }
}
