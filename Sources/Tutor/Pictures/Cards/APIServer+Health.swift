import Cluster
import Narration
import Resources
import Tree

// Decides an object's health. All pictures use this: `map`, `picture`, `why` and the web page.
extension APIServer {
  /// Nil for an object that runs nothing and has nothing wrong with it.
  func health(of record: any Record) -> Health? {
    let state: String = record.statusSummary
    if record.isBeingDeleted { return state.isFailureStatus ? .down : .pending }
    switch record {
    case let pod as Object<Pod>: return health(ofPod: pod, state: state)
    case let service as Object<Service>: return health(ofService: service)
    case let node as Object<Node>:
      guard node.isMarkedReady else { return .down }
      return node.spec.unschedulable ? .pending : .ok
    case is Object<Job>:
      let conditions: [Value] = record.tree.list(at: ".status.conditions")
      let types: [String] = conditions.filter { $0["status"] == "True" }.map {
        $0.text(at: ".type")
      }
      if types.contains("Failed") { return .down }
      return types.contains("Complete") ? .ok : .pending
    case is Object<Ingress>:
      return record.tree.list(at: ".status.loadBalancer.ingress").isEmpty ? .pending : nil
    case let object as CustomObject:
      if let health = health(ofGatewayObject: object) { return health }
    default: break
    }
    let counts: [Int] = state.split(separator: "/").compactMap { Int($0) }
    if counts.count == 2 {
      guard counts[1] > 0 else { return nil }
      return record.rolloutHealth ?? (counts[0] < counts[1] ? .pending : .ok)
    }
    let phases: [String: Health] = [
      "Lost": .down, "Failed": .down, "Pending": .pending, "Released": .pending, "Bound": .ok,
    ]
    return phases[record.tree.text(at: ".status.phase")]
  }

  /// Health follows the status text. A pod that keeps restarting after exit code 0 is therefore
  /// pending while its status is `Completed`, and down while it is `CrashLoopBackOff`.
  private func health(ofPod pod: Object<Pod>, state: String) -> Health {
    if pod.status.phase == "Succeeded" { return .ok }
    if state == "Running", pod.status.isReady, !isLost(pod) { return .ok }
    return state.isFailureStatus || pod.body.isTerminal ? .down : .pending
  }

  private func health(ofService service: Object<Service>) -> Health? {
    guard service.spec.type != "ExternalName" else { return nil }
    guard endpoints(of: service).contains(where: { $0.conditions.ready != false }) else {
      return .down
    }
    return service.statusSummary == "<pending>" ? .pending : nil
  }

  /// A Gateway or route is unhealthy whenever `why` has a reason for it.
  private func health(ofGatewayObject object: CustomObject) -> Health? {
    guard let reason = object.gatewayReason(self) else {
      let isGateway: Bool = object.resource.kind == "Gateway"
      return isGateway && object.tree.list(at: ".status.addresses").isEmpty ? .pending : nil
    }
    switch reason.rule {
    // A new Gateway's conditions have this reason until its controller has seen it.
    case .unavailable, .invalid(_, value: "Pending"): return .pending
    default: return .down
    }
  }

  /// True if the pod's node has stopped reporting, so the pod's status may be out of date.
  func isLost(_ pod: Object<Pod>) -> Bool {
    store.get(Node.self, ObjectKey("", pod.spec.nodeName))?.status.conditions
      .contains { $0.type == "Ready" && $0.status == "Unknown" } == true
  }
}

extension Record {
  /// Nil unless a Deployment's rollout is in progress or has failed. The ready count cannot show
  /// this, because old pods can keep it full.
  var rolloutHealth: Health? {
    guard let status = (self as? Object<Deployment>)?.body.status else { return nil }
    if status.conditions.contains(where: { $0.type == "Progressing" && $0.status == "False" }) {
      return .down
    }
    let isStale: Bool = status.observedGeneration < metadata.generation
    return isStale || status.updatedReplicas < status.replicas ? .pending : nil
  }

  /// The conditions that an HTTPRoute has from all of its Gateways.
  var routeConditions: [Value] {
    tree.list(at: ".status.parents").flatMap { $0.list(at: ".conditions") }
  }
}

extension [Value] {
  /// The first of these conditions that is false, such as `Accepted=False`.
  var failedCondition: String? {
    // `Conflicted=False` is the healthy value.
    let failed: Value? = first { $0["status"] == "False" && $0["type"] != "Conflicted" }
    return failed.map { $0.text(at: ".type") + "=False" }
  }
}

extension String {
  /// True if a pod's status text, such as `CrashLoopBackOff`, indicates a failure.
  var isFailureStatus: Bool {
    ["Err", "BackOff", "Invalid", "Signal", "ExitCode", "OOMKilled", "Unknown"]
      .contains { contains($0) }
  }
}

extension DockerContainer {
  var stateText: String { state == .exited ? "exited (\(exitCode))" : state.rawValue }

  /// The image, and the ports that are published now.
  var tags: [String] {
    [createOptions.image] + (isRunning ? ports.map { "\($0.host)->\($0.container)" } : [])
  }

  /// The ID of its card.
  package func cardID(on host: String) -> String { "Container \(name)@\(host)" }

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
