import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// The state of the aggregation layer (kube-aggregator), through which APIServices delegate API
/// groups to other servers. Only metrics-server is simulated.
struct Aggregation: Sendable {
  /// The latest node and pod metrics from metrics-server.
  var nodes: [any Record] = []
  var pods: [any Record] = []
  /// The kind indexes of NodeMetrics and PodMetrics. Nil while metrics-server is unavailable.
  var kinds: (nodes: Int, pods: Int)?
}

extension APIServer {
  private static let metricsService = ObjectKey("", "v1beta1.metrics.k8s.io")

  /// The objects of an aggregated kind, or nil for any other kind.
  func aggregated(_ kind: Int) -> [any Record]? {
    guard kind >= Catalog.builtIn.count, let aggregation = aggregation?.wrappedValue else {
      return nil
    }
    if kind == aggregation.kinds?.nodes { return aggregation.nodes }
    return kind == aggregation.kinds?.pods ? aggregation.pods : nil
  }

  package var podMetrics: MetricsResponse {
    guard store.get(APIService.self, Self.metricsService) != nil else { return .unknown }
    guard let aggregation = aggregation?.wrappedValue, aggregation.kinds != nil else {
      return .unavailable
    }
    return .pods(aggregation.pods.compactMap { $0 as? Object<PodMetrics> })
  }

  /// Stores the latest metrics from metrics-server.
  package mutating func setMetrics(_ nodes: [Object<NodeMetrics>], _ pods: [Object<PodMetrics>]) {
    if aggregation == nil { aggregation = Shared(wrappedValue: Aggregation()) }
    aggregation?.wrappedValue.nodes = nodes
    aggregation?.wrappedValue.pods = pods
  }

  /// Updates each APIService's Available condition, and API discovery, if the written object can
  /// affect them.
  mutating func updateAggregation(_ record: any Record, _ moment: Moment) {
    let resource = record.resource
    guard
      resource === APIService.resource
        || aggregation != nil && (resource === Endpoints.resource || resource === Service.resource)
    else { return }
    for service in store.tables[Catalog.apiServices].sorted() {
      guard let service = service as? Object<APIService>, service.spec["service"]?.object != nil
      else { continue }
      if aggregation == nil { aggregation = Shared(wrappedValue: Aggregation()) }
      let (reason, message) = availability(service.spec)
      set(service, reason, message, moment)
    }
    let isServed = aggregation?.wrappedValue.kinds != nil
    let shouldServe =
      store.get(APIService.self, Self.metricsService).map { isAvailable($0) } ?? false
    if shouldServe != isServed { serveMetrics(shouldServe) }
  }

  /// The reason and message of an APIService's Available condition, as kube-aggregator reports
  /// them. The reason is `Passed` if the service is available.
  private func availability(_ spec: Value) -> (reason: String, message: String) {
    let name = spec["service"]?["name"]?.string ?? ""
    let namespace = spec["service"]?["namespace"]?.string ?? ""
    let key = ObjectKey(namespace, name)
    let title = "service/\(name) in \"\(namespace)\""
    guard let service = store.get(Service.self, key) else {
      return ("ServiceNotFound", "\(title) is not present")
    }
    let portNumber = spec["service"]?["port"]?.int ?? 443
    guard let port = service.spec.ports.first(where: { Int64($0.port) == portNumber }) else {
      return ("ServicePortError", "\(title) is not listening on port \(portNumber)")
    }
    let subsets = store.get(Endpoints.self, key)?.body.subsets ?? []
    let backing = subsets.first { subset in
      !subset.addresses.isEmpty && subset.ports.contains { $0.name == port.name }
    }
    guard let address = backing?.addresses.first,
      let target = backing?.ports.first(where: { $0.name == port.name })
    else {
      return (
        "MissingEndpoints",
        "endpoints for \(title) have no addresses with port name \"\(port.name)\""
      )
    }
    // metrics-server is the only simulated program that serves an API group.
    let groupVersion = (spec["group"]?.string ?? "") + "/" + (spec["version"]?.string ?? "")
    let pod = store.get(Pod.self, ObjectKey(namespace, address.targetRef?.name ?? ""))
    guard groupVersion == "metrics.k8s.io/v1beta1",
      pod?.spec.containers.contains(where: { $0.image.contains("metrics-server") }) ?? true
    else {
      return (
        "FailedDiscoveryCheck",
        "failing or missing response from https://\(address.ip):\(target.port)/apis/\(groupVersion)"
      )
    }
    return ("Passed", "all checks passed")
  }

  /// The group versions whose server does not respond.
  var unavailableServices: [(group: String, version: String)] {
    guard aggregation != nil else { return [] }
    return store.tables[Catalog.apiServices].sorted().compactMap { record in
      guard let service = record as? Object<APIService>, service.spec["service"]?.object != nil,
        !isAvailable(service)
      else { return nil }
      return (service.spec["group"]?.string ?? "", service.spec["version"]?.string ?? "")
    }
  }

  private func isAvailable(_ service: Object<APIService>) -> Bool {
    service.status["conditions"]?.array?.first?["status"]?.string == "True"
  }

  private mutating func set(
    _ service: Object<APIService>, _ reason: String, _ message: String, _ moment: Moment
  ) {
    let old = service.status["conditions"]?.array?.first
    guard old?["message"]?.string != message else { return }
    let status = reason == "Passed" ? "True" : "False"
    let unchangedSince = old?["status"]?.string == status ? old?["lastTransitionTime"] : nil
    var body = service.body
    body.status = [
      "conditions": [
        [
          "type": "Available", "status": .string(status), "reason": .string(reason),
          "message": .string(message),
          "lastTransitionTime": unchangedSince ?? Time(moment.now).tree,
        ]
      ]
    ]
    store.put(
      Object(service.metadata, body), kind: Catalog.apiServices, at: moment.now, cause: moment.cause
    )
  }

  /// Shows the kinds of `metrics.k8s.io` in discovery, or withdraws them.
  private mutating func serveMetrics(_ shouldServe: Bool) {
    if let kinds = aggregation?.wrappedValue.kinds {
      for kind in [kinds.nodes, kinds.pods] {
        discovery.append(DiscoveryChange(kind: kind, isServed: false))
      }
      aggregation?.wrappedValue.kinds = nil
    }
    guard shouldServe else { return }
    let nodes = serve(Typed<NodeMetrics>())
    let pods = serve(Typed<PodMetrics>())
    aggregation?.wrappedValue.kinds = (nodes, pods)
  }

  /// Adds a kind to discovery, and returns its index.
  private mutating func serve(_ type: any KindType) -> Int {
    types.append(type)
    countsGenerations.append(false)
    let kind = store.addKind()
    watches.addKind()
    discovery.append(DiscoveryChange(kind: kind, isServed: true))
    return kind
  }
}
