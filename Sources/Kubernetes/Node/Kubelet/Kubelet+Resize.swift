import Resources
import Scheduling
import Simulation
import Tree

/// An unfinished in-place resize (KEP-1287). The worker's pod always has the resources that the kubelet has allocated.
struct PodResize: Sendable {
  /// The pod as the API server has it, while its resources are not allocated yet.
  var desired: Object<Pod>?
  /// Why the desired resources cannot be allocated.
  var pending: PodCondition?
  /// When a deferred resize is tried again.
  var retryAt: Instant = .zero
  /// The containers that are stopping for a restart, with the resources that they still have.
  var restarting: [Container] = []
  /// The generation that was allocated; nil once it is applied.
  var inProgress: Int64?
}

extension PodWorker {
  /// Stores a newer version of the pod, but holds back changed resources until they are allocated.
  mutating func take(_ new: Object<Pod>) {
    guard new.mayBeResized, resize != nil || new.metadata.generation != pod.metadata.generation
    else {
      pod = new
      return
    }
    var body = new.body
    body.spec = new.spec.withResources(of: pod.spec)
    guard body.spec != new.spec else {
      resize?.wrappedValue.desired = nil
      if resize?.wrappedValue.pending != nil { resize?.wrappedValue.pending = nil }
      pod = new
      return
    }
    if resize == nil { resize = Shared(wrappedValue: PodResize()) }
    resize?.wrappedValue.desired = new
    pod = Object(new.metadata, body)
  }
}

extension Kubelet {
  private static let resizeRetryTime: Milliseconds = .seconds(2)

  /// Allocates a pod's new resources if they fit, and applies them.
  mutating func advanceResize(
    _ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard var resize = worker.resize?.wrappedValue else { return }
    if let desired = resize.desired {
      if let pending = obstacle(to: desired) {
        if (pending.reason, pending.observedGeneration)
          != (resize.pending?.reason, resize.pending?.observedGeneration)
        {
          resizeEvent(worker, pending.reason, desired, error: pending.message, &effects)
        }
        resize.pending = pending
        if pending.reason == "Deferred", resize.retryAt <= effects.now {
          resize.retryAt = effects.now + Self.resizeRetryTime
          scheduleSync(&worker, after: Self.resizeRetryTime, background: true, &effects)
        }
      } else {
        let before: PodSpec = worker.pod.spec
        worker.pod = desired
        resize.desired = nil
        resize.pending = nil
        resize.inProgress = desired.metadata.generation
        resizeEvent(worker, "Started", desired, &effects)
        for old in before.initContainers + before.containers
        where restartForResize(&worker, old, registry, &effects) {
          resize.restarting.append(old)
        }
      }
    }
    resize.restarting.removeAll { worker[container: $0.name]?.isAlive != true }
    if resize.inProgress != nil, resize.restarting.isEmpty {
      resize.inProgress = nil
      resizeEvent(worker, "Completed", worker.pod, &effects)
    }
    let isOver: Bool = resize.desired == nil && resize.inProgress == nil
    worker.resize = isOver ? nil : Shared(wrappedValue: resize)
  }

  /// The PodResizePending condition for resources that do not fit on the node (`canResizePod`).
  private func obstacle(to pod: Object<Pod>) -> PodCondition? {
    // `reports` holds the kubelet's view of its own Node.
    guard let node = reports.node else { return nil }
    var condition = PodCondition(type: "PodResizePending", status: "True")
    condition.observedGeneration = pod.metadata.generation
    if let excess = pod.requests(beyond: node).last {
      condition.reason = "Infeasible"
      condition.message =
        "Node didn't have enough capacity: \(excess.name), requested: \(excess.requested), capacity: \(excess.allocatable)"
      return condition
    }
    var admission = NodeAdmission(node)
    for other in workers.values where isActive(other) { admission.add(other.pod) }
    guard let shortage = admission.shortage(for: pod) else { return nil }
    condition.reason = "Deferred"
    condition.message = shortage.message
    return condition
  }

  /// Stops a running container if its `resizePolicy` asks for that; returns true if it did.
  private mutating func restartForResize(
    _ worker: inout PodWorker, _ old: Container, _ registry: ImageRegistry, _ effects: inout Effects
  ) -> Bool {
    // A spot identifies a container within the pod's worker.
    guard let spot = worker.spot(of: old.name), worker[spot].isRunning else { return false }
    let new: ResourceRequirements = worker.spec(of: spot).resources
    let needsRestart: Bool = ["cpu", "memory"].contains {
      old.restartsToResize($0)
        && (old.resources.requests[$0] != new.requests[$0]
          || old.resources.limits[$0] != new.limits[$0])
    }
    if needsRestart { replace(&worker, spot, "resize requires restart", registry, &effects) }
    return needsRestart
  }

  /// Records a resize event in the format of pkg/kubelet/events/resize.go.
  private mutating func resizeEvent(
    _ worker: PodWorker, _ step: String, _ pod: Object<Pod>, error: String? = nil,
    _ effects: inout Effects
  ) {
    let release: Release = reports.kubeletRelease
    guard release.has(step == "Completed" ? .resizeCompletedEvent : .resizeEvents) else { return }
    var members: [String] = []
    for (name, list) in [
      ("initContainers", pod.spec.initContainers), ("containers", pod.spec.containers),
    ] where !list.isEmpty {
      let items: [Value] = list.map { ["name": .string($0.name), "resources": $0.resources.tree] }
      members.append("\"\(name)\":" + Value.array(items).json())
    }
    if release.has(.resizeEvents) { members.append("\"generation\":\(pod.metadata.generation)") }
    if let error { members.append("\"error\":" + Value.string(error).json()) }
    event(
      worker, "Resize" + step,
      "Pod resize \(error == nil ? step.lowercased() : step): {\(members.joined(separator: ","))}",
      isWarning: error != nil, &effects)
  }

  /// Adds what kubelets with in-place resize report: actual resources, resize conditions and observed generations.
  func addResources(to status: inout PodStatus, _ worker: PodWorker, _ now: Instant) {
    guard reports.kubeletRelease.has(.inPlaceResize) else { return }
    let resize: PodResize? = worker.resize?.wrappedValue
    func add(to statuses: inout [ContainerStatus]) {
      for index in statuses.indices {
        let name: String = statuses[index].name
        guard worker[container: name]?.startedAt != nil,
          let allocated = worker.pod.spec.container(name)?.resources
        else { continue }
        let actual = resize?.restarting.first { $0.name == name }?.resources ?? allocated
        // `rest` holds the API fields that have no Swift property.
        statuses[index].rest["resources"] = actual.tree
        if !allocated.requests.isEmpty {
          statuses[index].rest["allocatedResources"] = allocated.requests.tree
        }
      }
    }
    add(to: &status.containerStatuses)
    add(to: &status.initContainerStatuses)
    status.conditions.removeAll { $0.type.hasPrefix("PodResize") }
    let tracksGeneration: Bool = reports.kubeletRelease.has(.podObservedGeneration)
    let generation: Int64 = worker.pod.metadata.generation
    if tracksGeneration, generation > 0 {
      status.rest["observedGeneration"] = .int(generation)
      for index in status.conditions.indices
      where Self.ownConditions.contains(status.conditions[index].type) {
        status.conditions[index].observedGeneration = generation
      }
    }
    var conditions: [PodCondition] = resize?.pending.map { [$0] } ?? []
    if let allocated = resize?.inProgress {
      conditions.append(PodCondition(type: "PodResizeInProgress", status: "True"))
      conditions[conditions.count - 1].observedGeneration = allocated
    }
    for var condition in conditions.reversed() {
      // Keep the transition time from the status that was last sent.
      condition.lastTransitionTime =
        worker.sent?.wrappedValue.condition(condition.type)?.lastTransitionTime ?? Time(now)
      if !tracksGeneration { condition.observedGeneration = 0 }
      status.conditions.insert(condition, at: 0)
    }
  }

  private static let ownConditions: [String] = [
    "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
  ]
}
