import Hashing
import Resources
import Simulation
import Tree

extension Kubelet {
  /// Computes a pod's status from its worker.
  func status(of worker: PodWorker, now: Instant) -> PodStatus {
    let pod = worker.pod
    var status = PodStatus()
    status.nominatedNodeName = pod.status.nominatedNodeName
    status.qosClass = pod.status.qosClass
    if case .rejection(let reason, let message)? = worker.failure {
      status.phase = "Failed"
      status.reason = reason
      status.message = "Pod was rejected: " + message
      status.startTime = worker.startTime
      return status
    }
    status.rest = pod.status.rest
    status.hostIP = address
    status.hostIPs = hostIPs
    status.startTime = worker.startTime
    if worker.hasSandbox {
      status.podIP = worker.address
      status.podIPs = [PodAddress(worker.address)]
    }
    let isInitializing = !isInitialized(worker)
    let spec = pod.body.sharedSpec
    // The default waiting reason, for containers that have no reason of their own.
    let waiting = worker.initContainers.isEmpty ? "ContainerCreating" : "PodInitializing"
    if !worker.initContainers.isEmpty {
      status.initContainerStatuses = statuses(
        of: worker.initContainers, spec.wrappedValue.initContainers, isInit: true, waiting: waiting,
        worker)
    }
    status.containerStatuses = statuses(
      of: worker.containers, spec.wrappedValue.containers, isInit: false,
      waiting: waiting, worker)
    if !worker.ephemeralContainers.isEmpty {
      // Ephemeral containers have no probes and are never reported as ready.
      let found = statuses(
        of: worker.ephemeralContainers, spec.wrappedValue.ephemeralContainers, isInit: false,
        waiting: waiting, worker
      ).map { ephemeral -> Value in
        var ephemeral = ephemeral
        ephemeral.ready = false
        ephemeral.started = nil
        return ephemeral.tree
      }
      status.rest["ephemeralContainerStatuses"] = .array(found)
    }
    status.phase = phase(of: worker, isInitializing: isInitializing)
    // A finalizer keeps the deleted pod, and its owner may wait for a terminal phase (`TerminatePod`).
    if worker.isStopping, worker.hasNoLiveContainers,
      !pod.metadata.finalizers.isEmpty || pod.body.isTerminal,
      status.phase != "Succeeded"
    {
      status.phase = "Failed"
    }
    if let failure = worker.failure {
      status.phase = "Failed"
      status.reason = failure.reason
      status.message = failure.message
    }
    setConditions(&status, worker, isInitializing, now)
    addResources(to: &status, worker, now)
    return status
  }

  /// Builds the container statuses by index: copying a container would cost more than reading its fields.
  private func statuses(
    of workers: [ContainerWorker], _ specs: [Container], isInit: Bool, waiting: String,
    _ pod: PodWorker
  ) -> [ContainerStatus] {
    var found = (0..<min(workers.count, specs.count)).map { index -> ContainerStatus in
      let name: String = specs[index].name
      var status = status(
        of: workers[index], name, specs[index].image, isInit: isInit, waiting: waiting)
      status.volumeMounts = pod.texts.wrappedValue.first { $0.name == name }?.mounts ?? .null
      return status
    }
    // Sort by name, except for init containers (`convertToAPIContainerStatuses` in
    // kubelet_pods.go).
    if !isInit, found.count > 1 { found.sort { $0.name.precedes($1.name) } }
    return found
  }

  func isInitialized(_ worker: PodWorker) -> Bool {
    if worker.initContainers.isEmpty { return true }
    // A pod stays initialized even if a sidecar exits later.
    if worker.containers.contains(where: { $0.startedAt != nil || $0.restarts > 0 }) { return true }
    return zip(worker.initContainers, worker.pod.spec.initContainers).allSatisfy {
      container, spec in
      spec.restartPolicy == "Always"
        ? container.hasStarted
        : container.phase == .ended && container.termination?.exitCode == 0
    }
  }

  private func status(
    of container: ContainerWorker, _ name: String, _ image: String, isInit: Bool, waiting: String
  ) -> ContainerStatus {
    var status = ContainerStatus()
    status.name = name
    status.restartCount = container.restarts
    status.image = image
    if container.startedAt != nil {
      status.image = container.image
      status.imageID = container.imageID
      status.containerID = container.containerID
    }
    if let end = container.lastTermination { status.lastState.terminated = end }
    status.started = false
    switch container.phase {
    case .running(let since), .stopping(let since):
      var running = ContainerRunning()
      running.startedAt = Time(container.startedAt ?? since)
      status.state.running = running
      status.started = container.hasStarted
      status.ready = container.isReady
    case .ended where container.waitingReason != .crashLoopBackOff:
      status.state.terminated = container.termination
      if container.termination?.exitCode == 0 {
        status.ready = isInit
      }
    case .ended:
      status.lastState.terminated = container.termination
      status.state.waiting = ContainerWaiting(reason: container.reason, message: container.message)
    default:
      status.state.waiting = ContainerWaiting(
        reason: container.waitingReason?.rawValue ?? waiting, message: container.message)
    }
    return status
  }

  /// Returns a fake image digest, derived from the image's name so that it is the same on every
  /// node.
  static func digest(_ reference: String) -> String {
    var random = Random(seed: FNV.hash64(ImageName(reference).normalized.utf8))
    return (0..<4).map { _ in hexadecimal(random.next(), digits: 16) }.joined()
  }

  private func phase(of worker: PodWorker, isInitializing: Bool) -> String {
    let policy = worker.pod.spec.restartPolicy
    if isInitializing {
      let hasFailed = worker.initContainers.contains {
        $0.phase == .ended && $0.termination.map { $0.exitCode != 0 } ?? false
      }
      return hasFailed && policy == "Never" ? "Failed" : "Pending"
    }
    if let end = finalPhase(of: worker), !worker.initContainers.contains(where: \.isAlive) {
      return end
    }
    let isWaiting = worker.containers.contains {
      switch $0.phase {
      case .waiting, .pulling, .starting: $0.termination == nil && $0.lastTermination == nil
      default: false
      }
    }
    return isWaiting ? "Pending" : "Running"
  }

  /// Returns `Succeeded` or `Failed` once no container other than a sidecar will run again, and nil
  /// before that.
  func finalPhase(of worker: PodWorker) -> String? {
    guard worker.containers.indices.allSatisfy({ worker.containers[$0].phase == .ended }) else {
      return nil
    }
    let policy = worker.pod.spec.restartPolicy
    let ended = worker.containers.filter {
      $0.phase == .ended && $0.waitingReason != .crashLoopBackOff && !$0.isRedefined
    }
    if ended.count == worker.containers.count, policy != "Always" || worker.isStopping {
      let hasFailed = ended.contains { $0.termination?.exitCode != 0 }
      if !hasFailed { return "Succeeded" }
      if policy == "Never" || worker.isStopping { return "Failed" }
    }
    return nil
  }

  private func setConditions(
    _ status: inout PodStatus, _ worker: PodWorker, _ isInitializing: Bool, _ now: Instant
  ) {
    let statuses = status.containerStatuses
    var unready: [String] = []
    for index in worker.initContainers.indices
    where worker.pod.spec.initContainers[index].restartPolicy == "Always"
      && !worker.initContainers[index].isReady
    {
      unready.append(worker.initContainers[index].name)
    }
    for index in worker.containers.indices {
      let name = worker.containers[index].name
      if statuses.indices.contains(where: { !statuses[$0].ready && statuses[$0].name == name }) {
        unready.append(name)
      }
    }
    let isDone = status.phase == "Succeeded"
    let hasFailed = status.phase == "Failed"
    let isReady = unready.isEmpty && !isDone && !hasFailed
    var reason = ""
    var message = ""
    if isDone {
      reason = "PodCompleted"
    } else if hasFailed {
      reason = "PodFailed"
    } else if !isReady {
      reason = "ContainersNotReady"
      message = "containers with unready status: [\(unready.joined(separator: " "))]"
    }
    var conditions = Conditions(
      known: worker.sent?.wrappedValue.conditions ?? worker.pod.status.conditions, time: Time(now))
    conditions.add(
      "PodReadyToStartContainers", worker.hasSandbox && !isDone && !hasFailed)
    if isInitializing {
      let incomplete = zip(worker.initContainers, worker.pod.spec.initContainers)
        .filter { $1.restartPolicy == "Always" ? !$0.hasStarted : $0.termination?.exitCode != 0 }
        .map(\.1.name)
      conditions.add(
        "Initialized", false, "ContainersNotInitialized",
        "containers with incomplete status: [\(incomplete.joined(separator: " "))]")
    } else {
      conditions.add("Initialized", true, isDone ? "PodCompleted" : "")
    }
    let gates = isReady && worker.options.hasReadinessGates ? worker.pod.closedGates : []
    if gates.isEmpty {
      conditions.add("Ready", isReady, reason, message)
    } else {
      conditions.add("Ready", false, "ReadinessGatesNotReady", gates.joined(separator: ", "))
    }
    conditions.add("ContainersReady", isReady, reason, message)
    conditions.keepOthers(of: worker.pod.status.conditions)
    // A pod that set its own `nodeName` never passed through the scheduler.
    if conditions.all.index(ofType: "PodScheduled") == nil { conditions.add("PodScheduled", true) }
    status.conditions = conditions.all
  }
}

/// Builds a pod's new conditions, keeping the transition times of the previously reported ones.
private struct Conditions {
  private(set) var all: [PodCondition] = []
  private let known: [PodCondition]
  private let time: Time

  init(known: [PodCondition], time: Time) {
    self.known = known
    self.time = time
    all.reserveCapacity(5)
  }

  /// Adds a condition. It is filled in place to avoid a copy, because conditions are large and
  /// every pod has five.
  mutating func add(_ type: String, _ isTrue: Bool, _ reason: String = "", _ message: String = "") {
    let status = isTrue ? "True" : "False"
    all.append(PodCondition())
    let last = all.count - 1
    all[last].type = type
    all[last].status = status
    all[last].reason = reason
    all[last].message = message
    all[last].lastTransitionTime = transition(of: type, to: status)
  }

  /// The transition time changes only when the status does.
  private func transition(of type: String, to status: String) -> Time? {
    guard let index = known.index(ofType: type), known[index].status == status else { return time }
    return known[index].lastTransitionTime
  }

  /// Keeps the conditions that other components own.
  mutating func keepOthers(of others: [PodCondition]) {
    for index in others.indices where all.index(ofType: others[index].type) == nil {
      all.append(others[index])
    }
  }
}

extension [PodCondition] {
  fileprivate func index(ofType type: String) -> Int? {
    for index in indices where self[index].type == type { return index }
    return nil
  }
}
