import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

extension Kubelet {
  /// How long it takes to create and start a container.
  private static let startTime = Milliseconds(80)
  /// How often the kubelet asks the runtime what has changed (PLEG).
  static let relistTime = Milliseconds(500)
  /// The download speed from a registry, in bytes per second.
  private static let pullRate: Int64 = 40_000_000

  /// Brings one pod a step closer to its desired state.
  mutating func sync(_ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects)
  {
    // Without its runtime a kubelet can neither start nor stop anything ("skipping pod synchronization").
    if reports.isRuntimeDown {
      return scheduleSync(&worker, after: .seconds(5), background: true, &effects)
    }
    if worker.pod.spec.activeDeadlineSeconds != nil { enforceDeadline(&worker, &effects) }
    if let excess = worker.storageExcess { fail(&worker, for: .eviction(excess), &effects) }
    if worker.isStopping { return stop(&worker, registry, &effects) }
    if worker.pod.body.isTerminal { return }
    if worker.resize != nil { advanceResize(&worker, registry, &effects) }
    guard worker.configuration.isFresh else { return readConfiguration(&worker, &effects) }
    guard worker.hasSandbox else {
      if worker.address.isEmpty { prepareSandbox(&worker, &effects) }
      return
    }
    // Report an exited container before restarting it.
    if worker.has(where: { $0.phase == .ended }) {
      report(&worker, &effects)
    }
    if !worker.initContainers.isEmpty, finalPhase(of: worker) != nil {
      return stopSidecars(&worker, registry, &effects)
    }
    startEphemeralContainers(&worker, registry, &effects)
    if advanceInitContainers(&worker, registry, &effects) {
      for index in worker.containers.indices {
        // Start containers one at a time, because SyncPod waits for each pull, start and hook
        // (kuberuntime_manager.go).
        if worker.isBusy { break }
        advance(&worker, index, registry, &effects)
      }
    }
    if !worker.isBusy { report(&worker, &effects) }
  }

  /// Ends the sidecars of a pod whose work is done, the last one first (KEP-753).
  private mutating func stopSidecars(
    _ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard let sidecar = worker.initContainers.last(where: \.isAlive), sidecar.isRunning else {
      return
    }
    event(
      worker, "Killing", "Stopping container \(sidecar.name)", container: sidecar.name, &effects)
    worker[container: sidecar.name]?.phase = .stopping(since: effects.now)
    let grace = worker.pod.spec.terminationGracePeriodSeconds ?? 30
    endContainer(&worker, sidecar.name, grace, registry, &effects)
  }

  /// Starts the next init container. Returns true if all are done, which for a sidecar means
  /// started.
  private mutating func advanceInitContainers(
    _ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects
  ) -> Bool {
    for index in worker.initContainers.indices {
      let container = worker.initContainers[index]
      let isSidecar = worker.pod.spec.initContainers[index].restartPolicy == "Always"
      if case .ended = container.phase, container.termination?.exitCode == 0, !isSidecar {
        continue
      }
      if isSidecar, container.hasStarted, container.isRunning { continue }
      advance(&worker, index, registry, isInit: true, &effects)
      // A sidecar that fails later does not hold up the restart of other containers.
      if isSidecar, isInitialized(worker) { continue }
      return false
    }
    return true
  }

  private mutating func advance(
    _ worker: inout PodWorker, _ index: Int, _ registry: ImageRegistry, isInit: Bool = false,
    _ effects: inout Effects
  ) {
    let spot = PodWorker.Spot(isInit: isInit, index: index)
    switch worker[spot].phase {
    case .pulling, .starting, .stopping: return
    case .running:
      if !isInit { replaceIfRedefined(&worker, spot, registry, &effects) }
      return
    case .ended:
      if worker[spot].isKeptDown { return }
      let spec = worker.spec(of: spot)
      guard
        worker[spot].isRedefined || shouldRestart(worker.pod, spec, worker[spot], isInit: isInit)
      else { return }
      worker[spot].isRedefined = false
      if worker[spot].restartsAtOnce(spec) { worker[spot].notBefore = nil }
      if let instant = worker[spot].notBefore, instant > effects.now {
        return crashLoop(&worker, spec, spot, instant, &effects)
      }
      worker[spot].prepareRestart(spec)
    case .waiting: break
    }
    attempt(&worker, spot, registry, &effects)
  }

  /// Starts new ephemeral containers. They do not wait for other containers, and never restart.
  private mutating func startEphemeralContainers(
    _ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    if worker.pod.spec.ephemeralContainers.isEmpty { return }
    for spec in worker.pod.spec.ephemeralContainers.dropFirst(worker.ephemeralContainers.count) {
      worker.ephemeralContainers.append(ContainerWorker(spec.name))
    }
    for index in worker.ephemeralContainers.indices
    where worker.ephemeralContainers[index].phase == .waiting {
      let spot = PodWorker.Spot(isInit: false, index: index, isEphemeral: true)
      attempt(&worker, spot, registry, &effects)
    }
  }

  /// Pulls the image and starts a waiting container, unless a back-off delays it.
  private mutating func attempt(
    _ worker: inout PodWorker, _ spot: PodWorker.Spot, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    let spec = worker.spec(of: spot)
    if worker[spot].isBackingOff(at: effects.now) {
      if worker[spot].waitingReason == .errImagePull { backOffPull(&worker, spec, &effects) }
      return
    }
    worker[spot].phase = .waiting
    pullOrStart(&worker, spec, registry, &effects)
  }

  /// Restarts a container whose image has changed in the pod's spec. The image is the only field
  /// that is compared (`containerChanged` in kuberuntime_manager.go).
  private mutating func replaceIfRedefined(
    _ worker: inout PodWorker, _ spot: PodWorker.Spot, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    let spec = worker.spec(of: spot)
    guard worker.texts(of: spec).normalizedImage != worker[spot].image else { return }
    replace(&worker, spot, "definition changed, will be restarted", registry, &effects)
  }

  /// Stops a container so that it starts again with its current spec, whatever the restart policy.
  mutating func replace(
    _ worker: inout PodWorker, _ spot: PodWorker.Spot, _ why: String, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    let spec = worker.spec(of: spot)
    event(worker, "Killing", "Container \(spec.name) \(why)", container: spec.name, &effects)
    worker[spot].isRedefined = true
    // The new container does not inherit the old one's back-off.
    worker[spot].backOff = 0
    worker[spot].phase = .stopping(since: effects.now)
    endContainer(
      &worker, spec.name, worker.pod.spec.terminationGracePeriodSeconds ?? 30, registry, &effects)
  }

  private func shouldRestart(
    _ pod: Object<Pod>, _ spec: Container, _ container: ContainerWorker, isInit: Bool
  ) -> Bool {
    let policy = spec.restartPolicy ?? pod.spec.restartPolicy
    let hasFailed = container.termination?.exitCode != 0
    if isInit, spec.restartPolicy == nil { return hasFailed && policy != "Never" }
    switch policy {
    case "Always": return true
    case "OnFailure": return hasFailed
    default: return false
    }
  }

  private mutating func crashLoop(
    _ worker: inout PodWorker, _ spec: Container, _ spot: PodWorker.Spot, _ until: Instant,
    _ effects: inout Effects
  ) {
    guard worker[spot].waitingReason != .crashLoopBackOff else { return }
    worker[spot].waitingReason = .crashLoopBackOff
    let pod = "\(worker.pod.name)_\(worker.pod.namespace)(\(worker.uid))"
    worker[spot].message =
      "back-off \(GoDuration(seconds: worker[spot].backOff).text) restarting failed container=\(spec.name) pod=\(pod)"
    event(
      worker, "BackOff",
      "Back-off restarting failed container \(spec.name) in pod \(pod)",
      container: spec.name, isWarning: true, &effects)
    scheduleSync(&worker, after: until - effects.now + Milliseconds(1), background: true, &effects)
  }

  // MARK: Images

  private mutating func pullOrStart(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    let texts = worker.texts(of: spec)
    if let problem = texts.imageNameError {
      guard worker[container: spec.name]?.waitingReason != .invalidImageName else { return }
      worker[container: spec.name]?.waitingReason = .invalidImageName
      worker[container: spec.name]?.message = problem
      event(
        worker, "InspectFailed", problem, container: spec.name, isWarning: true, &effects)
      event(
        worker, "Failed", "Error: InvalidImageName", container: spec.name, isWarning: true,
        &effects)
      return report(&worker, &effects)
    }
    let needsPull = spec.imagePullPolicy == "Always" || !images.contains(texts.normalizedImage)
    if !needsPull {
      event(
        worker, "Pulled", texts.present(in: reports.kubeletRelease), container: spec.name, &effects)
      return begin(&worker, spec, registry, &effects)
    }
    if spec.imagePullPolicy == "Never" {
      guard worker[container: spec.name]?.waitingReason != .errImageNeverPull else { return }
      effects.change(.missImage(spec.image))
      let problem = "Container image \(quoted(spec.image)) is not present with pull policy of Never"
      worker[container: spec.name]?.waitingReason = .errImageNeverPull
      worker[container: spec.name]?.message = problem
      event(worker, "ErrImageNeverPull", problem, container: spec.name, isWarning: true, &effects)
      event(
        worker, "Failed", "Error: ErrImageNeverPull", container: spec.name, isWarning: true,
        &effects)
      return
    }
    let rationale = Rationale(
      .pull(image: spec.image),
      reason: { [isAlways = spec.imagePullPolicy == "Always"] in
        isAlways
          ? Text(
            "imagePullPolicy is Always, which is the default for the tag latest or no tag.",
            "imagePullPolicy 是 Always；标签为 latest 或省略标签时默认如此。")
          : Text("The node does not have the image yet.", "节点上还没有该镜像。")
      })
    event(
      worker, "Pulling", "Pulling image \(quoted(spec.image))", container: spec.name,
      rationale: rationale, &effects)
    let size = registry.find(spec.image)?.size
    // In milliseconds. A pull of an image that does not exist fails after one second.
    let isCached = hasImage(spec.image)
    let time = size.map { isCached ? 300 : 400 + $0 * 1000 / Self.pullRate } ?? 1000
    worker[container: spec.name]?.phase = .pulling(since: effects.now)
    effects.wake(
      component, .runtime(pod: worker.uid, container: spec.name, .pulled), after: Milliseconds(time)
    )
  }

  mutating func pulled(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard case .pulling(let since)? = worker[container: spec.name]?.phase,
      !(worker.isStopping && worker.hasNoLiveContainers)
    else { return }
    guard let image = registry.find(spec.image) else {
      return failPull(&worker, spec, registry, &effects)
    }
    images.insert(ImageName(spec.image).normalized)
    let time = GoDuration(nanoseconds: (effects.now - since).count * 1_000_000).text
    event(
      worker, "Pulled",
      "Successfully pulled image \(quoted(spec.image)) in \(time) (\(time) including waiting). Image size: \(image.size) bytes.",
      container: spec.name, &effects)
    begin(&worker, spec, registry, &effects)
  }

  private mutating func failPull(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard var container = worker[container: spec.name] else { return }
    let problem = registry.pullError(of: spec.image)
    // The world decides whether to show this note, because it also knows the Docker hosts' images.
    effects.report(ImageLimitations.unknown(spec.image))
    container.phase = .waiting
    container.waitingReason = .errImagePull
    container.message = problem
    container.imageBackOff = min(300, max(10, container.imageBackOff * 2))
    container.notBefore = effects.now + .seconds(container.imageBackOff)
    worker[container: spec.name] = container
    event(
      worker, "Failed", "Failed to pull image \(quoted(spec.image)): \(problem)",
      container: spec.name, isWarning: true, &effects)
    event(worker, "Failed", "Error: ErrImagePull", container: spec.name, isWarning: true, &effects)
    report(&worker, &effects)
    scheduleSync(&worker, after: Milliseconds(900), &effects)
  }

  private mutating func backOffPull(
    _ worker: inout PodWorker, _ spec: Container, _ effects: inout Effects
  ) {
    guard var container = worker[container: spec.name] else { return }
    container.waitingReason = .imagePullBackOff
    container.message =
      "Back-off pulling image \(quoted(spec.image)): ErrImagePull: \(container.message)"
    worker[container: spec.name] = container
    event(
      worker, "BackOff", "Back-off pulling image \(quoted(spec.image))", container: spec.name,
      &effects)
    event(
      worker, "Failed", "Error: ImagePullBackOff", container: spec.name, isWarning: true, &effects)
    let wait = (container.notBefore ?? effects.now) - effects.now
    scheduleSync(&worker, after: wait + Milliseconds(1), background: true, &effects)
  }

  private mutating func begin(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard isConfigured(&worker, spec, registry, &effects) else { return }
    if let spot = worker.spot(of: spec.name) {
      worker[spot].phase = .starting
      worker[spot].imageBackOff = 0
      worker[spot].notBefore = nil
    }
    effects.wake(
      component, .runtime(pod: worker.uid, container: spec.name, .started),
      after: Self.startTime + reports.runtimeDelay)
  }
}
