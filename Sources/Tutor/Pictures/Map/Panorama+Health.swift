import Cluster
import Narration
import Resources
import Tree

// Decides an object's health. All pictures use this: `map`, `picture`, `why` and the web page.
extension Panorama {
  /// Nil for an object that runs nothing and has nothing wrong with it.
  static func health(of record: any Record, in api: APIServer) -> Health? {
    let state: String = record.statusSummary
    if record.isBeingDeleted { return isFailure(state) ? .down : .pending }
    switch record {
    case let pod as Object<Pod>: return health(ofPod: pod, state: state, in: api)
    case let service as Object<Service>: return health(ofService: service, in: api)
    case let node as Object<Node>:
      guard node.isMarkedReady else { return .down }
      return node.spec.unschedulable ? .pending : .ok
    case is Object<Job>:
      let conditions: [Value] = record.tree.list(".status.conditions")
      let types: [String] = conditions.filter { $0["status"] == "True" }.map { $0.text(".type") }
      if types.contains("Failed") { return .down }
      return types.contains("Complete") ? .ok : .pending
    case is Object<Ingress>:
      return record.tree.list(".status.loadBalancer.ingress").isEmpty ? .pending : nil
    case let object as CustomObject:
      if let health = health(ofGatewayObject: object, in: api) { return health }
    default: break
    }
    let counts: [Int] = state.split(separator: "/").compactMap { Int($0) }
    if counts.count == 2 {
      guard counts[1] > 0 else { return nil }
      return rolloutHealth(of: record) ?? (counts[0] < counts[1] ? .pending : .ok)
    }
    let phases: [String: Health] = [
      "Lost": .down, "Failed": .down, "Pending": .pending, "Released": .pending, "Bound": .ok,
    ]
    return phases[record.tree.text(".status.phase")]
  }

  /// Health follows the status text. A pod that keeps restarting after exit code 0 is therefore
  /// pending while its status is `Completed`, and down while it is `CrashLoopBackOff`.
  private static func health(ofPod pod: Object<Pod>, state: String, in api: APIServer) -> Health {
    if pod.status.phase == "Succeeded" { return .ok }
    if state == "Running", pod.status.isReady, !isLost(pod, in: api) { return .ok }
    return isFailure(state) || pod.body.isTerminal ? .down : .pending
  }

  private static func health(ofService service: Object<Service>, in api: APIServer) -> Health? {
    guard service.spec.type != "ExternalName" else { return nil }
    let slices: [any Record] = api.store.tables[Catalog.endpointSlices].sorted(
      namespace: service.namespace
    ) { $0.metadata.labels[EndpointSlice.serviceLabel] == service.name }
    let hasEndpoint: Bool = slices.contains { slice in
      let endpoints: [Endpoint]? = (slice as? Object<EndpointSlice>)?.body.endpoints
      return endpoints?.contains { $0.conditions.ready != false } == true
    }
    guard hasEndpoint else { return .down }
    return service.statusSummary == "<pending>" ? .pending : nil
  }

  /// A Gateway or route is unhealthy whenever `why` has a reason for it.
  private static func health(ofGatewayObject object: CustomObject, in api: APIServer) -> Health? {
    guard let reason = object.gatewayReason(api) else {
      let isGateway: Bool = object.resource.kind == "Gateway"
      return isGateway && object.tree.list(".status.addresses").isEmpty ? .pending : nil
    }
    if case .unavailable = reason.rule { return .pending }
    return .down
  }

  /// The first condition of a route that is false, such as `Accepted=False`.
  static func failedCondition(of route: any Record) -> String? {
    guard route.resource.kind == "HTTPRoute" else { return nil }
    return failedCondition(
      among: route.tree.list(".status.parents").flatMap { $0.list(".conditions") })
  }

  static func failedCondition(among conditions: [Value]) -> String? {
    // `Conflicted=False` is the healthy value.
    let failed: Value? = conditions.first { $0["status"] == "False" && $0["type"] != "Conflicted" }
    return failed.map { $0.text(".type") + "=False" }
  }

  /// True if the pod's node has stopped reporting, so the pod's status may be out of date.
  static func isLost(_ pod: Object<Pod>, in api: APIServer) -> Bool {
    api.store.get(Node.self, ObjectKey("", pod.spec.nodeName))?.status.conditions
      .contains { $0.type == "Ready" && $0.status == "Unknown" } == true
  }

  /// True if a pod's status text, such as `CrashLoopBackOff`, indicates a failure.
  static func isFailure(_ state: String) -> Bool {
    ["Err", "BackOff", "Invalid", "Signal", "ExitCode", "OOMKilled", "Unknown"]
      .contains { state.contains($0) }
  }

  /// Returns nil unless a Deployment's rollout is in progress or has failed. The ready count cannot
  /// show this, because old pods can keep it full.
  static func rolloutHealth(of record: any Record) -> Health? {
    guard let status = (record as? Object<Deployment>)?.body.status else { return nil }
    if status.conditions.contains(where: { $0.type == "Progressing" && $0.status == "False" }) {
      return .down
    }
    let isStale: Bool = status.observedGeneration < record.metadata.generation
    return isStale || status.updatedReplicas < status.replicas ? .pending : nil
  }

  /// Adds the health by which a terminal colors the map of a namespace.
  package mutating func addHealth(from world: World, namespace: String) {
    var known: [String: Health] = [:]
    let workloads: [any Record] = Catalog.workloadKinds.flatMap {
      world.api.store.tables[$0].sorted(namespace: namespace)
    }
    for record in workloads + Self.routes(of: world.api) {
      known[sceneID(of: record)] = Self.health(of: record, in: world.api)
    }
    for container in world.workstationEngine?.containers ?? [] {
      known[Thing(container).id] = container.condition
    }
    for index in things.indices { things[index].health = known[things[index].id] }
  }
}

extension DockerContainer {
  /// Exit code 0 is a success, as it is for a pod.
  var condition: Health {
    switch state {
    case .running where health?.status == .unhealthy: .down
    case .running: health?.status == .starting ? .pending : .ok
    case .created, .paused, .restarting: .pending
    case .exited: exitCode == 0 ? .ok : .down
    case .dead: .down
    }
  }
}
