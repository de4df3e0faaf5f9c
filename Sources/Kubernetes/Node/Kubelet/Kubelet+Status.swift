import Resources
import Simulation
import Tree

extension Kubelet {
  /// The status that follows from how far the pod has got.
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
    // Every container of a pod with init containers waits for this reason, unless it has its own.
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
      // They have no probes, and are never said to be ready.
      let found = statuses(
        of: worker.ephemeralContainers, spec.wrappedValue.ephemeralContainers, isInit: false,
        waiting: waiting, worker
      ).map { given -> Value in
        var given = given
        given.ready = false
        given.started = nil
        return given.tree
      }
      status.rest["ephemeralContainerStatuses"] = .array(found)
    }
    status.phase = phase(of: worker, isInitializing: isInitializing)
    // A finalizer keeps the deleted pod, and its owner may wait for a terminal phase (`TerminatePod`).
    if worker.isStopping, worker.isQuiet, !pod.metadata.finalizers.isEmpty || pod.body.isTerminal,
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
    // By name, but for init containers (`convertToAPIContainerStatuses` in kubelet_pods.go).
    if !isInit, found.count > 1 { found.sort { $0.name.precedes($1.name) } }
    return found
  }

  func isInitialized(_ worker: PodWorker) -> Bool {
    if worker.initContainers.isEmpty { return true }
    // A sidecar that ends later does not take that back.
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
    case .ended where container.reason != "CrashLoopBackOff":
      status.state.terminated = container.termination
      if container.termination?.exitCode == 0 {
        status.ready = isInit
      }
    case .ended:
      status.lastState.terminated = container.termination
      status.state.waiting = ContainerWaiting(reason: container.reason, message: container.message)
    default:
      status.state.waiting = ContainerWaiting(
        reason: container.reason.isEmpty ? waiting : container.reason, message: container.message)
    }
    return status
  }

  /// A stand-in for the image's digest: the same for the same image everywhere.
  static func digest(_ reference: String) -> String {
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for byte in ImageName(reference).normalized.utf8 {
      hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3
    }
    var random = Random(seed: hash)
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

  /// `Succeeded` or `Failed` once no container will run again, sidecars aside; nil before.
  func finalPhase(of worker: PodWorker) -> String? {
    guard worker.containers.indices.allSatisfy({ worker.containers[$0].phase == .ended }) else {
      return nil
    }
    let policy = worker.pod.spec.restartPolicy
    let ended = worker.containers.filter {
      $0.phase == .ended && $0.reason != "CrashLoopBackOff" && !$0.isRedefined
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
    var wanted = Conditions(
      known: worker.sent?.wrappedValue.conditions ?? worker.pod.status.conditions, time: Time(now))
    wanted.add(
      "PodReadyToStartContainers", worker.hasSandbox && !isDone && !hasFailed)
    if isInitializing {
      let left = zip(worker.initContainers, worker.pod.spec.initContainers)
        .filter { $1.restartPolicy == "Always" ? !$0.hasStarted : $0.termination?.exitCode != 0 }
        .map(\.1.name)
      wanted.add(
        "Initialized", false, "ContainersNotInitialized",
        "containers with incomplete status: [\(left.joined(separator: " "))]")
    } else {
      wanted.add("Initialized", true, isDone ? "PodCompleted" : "")
    }
    let gates = isReady && worker.options.hasReadinessGates ? worker.pod.closedGates : []
    if gates.isEmpty {
      wanted.add("Ready", isReady, reason, message)
    } else {
      wanted.add("Ready", false, "ReadinessGatesNotReady", gates.joined(separator: ", "))
    }
    wanted.add("ContainersReady", isReady, reason, message)
    wanted.keepOthers(of: worker.pod.status.conditions)
    // No scheduler has seen a pod that names its node itself.
    if wanted.all.place(of: "PodScheduled") == nil { wanted.add("PodScheduled", true) }
    status.conditions = wanted.all
  }
}

/// A pod's conditions as they are made anew, beside those that were reported last.
private struct Conditions {
  private(set) var all: [PodCondition] = []
  private let known: [PodCondition]
  private let time: Time

  init(known: [PodCondition], time: Time) {
    self.known = known
    self.time = time
    all.reserveCapacity(5)
  }

  /// Adds a condition, filled in place and compared by index: conditions are large, and every pod has five.
  mutating func add(_ type: String, _ holds: Bool, _ reason: String = "", _ message: String = "") {
    let status = holds ? "True" : "False"
    all.append(PodCondition())
    let last = all.count - 1
    all[last].type = type
    all[last].status = status
    all[last].reason = reason
    all[last].message = message
    all[last].lastTransitionTime = transition(of: type, to: status)
  }

  /// The time of transition moves only when the status does.
  private func transition(of type: String, to status: String) -> Time? {
    guard let place = known.place(of: type), known[place].status == status else { return time }
    return known[place].lastTransitionTime
  }

  /// Conditions that others write stay as they are.
  mutating func keepOthers(of others: [PodCondition]) {
    for place in others.indices where all.place(of: others[place].type) == nil {
      all.append(others[place])
    }
  }
}

extension [PodCondition] {
  fileprivate func place(of type: String) -> Int? {
    for place in indices where self[place].type == type { return place }
    return nil
  }
}
