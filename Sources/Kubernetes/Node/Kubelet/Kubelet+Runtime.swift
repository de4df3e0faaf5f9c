import ClusterAPI
import Resources
import Simulation

extension Kubelet {
  /// Handles a step that the container runtime has finished. An empty `name` means that the sandbox
  /// is ready.
  mutating func runtime(
    _ worker: inout PodWorker, _ name: String, _ step: RuntimeStep, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    if name.isEmpty {
      worker.hasSandbox = true
      return sync(&worker, registry, &effects)
    }
    guard let spot = worker.spot(of: name) else { return }
    let spec = worker.spec(of: spot)
    switch step {
    case .pulled: pulled(&worker, spec, registry, &effects)
    case .started: started(&worker, spec, registry, &effects)
    case .exited(let exit): exited(&worker, spec, exit, &effects)
    case .killed:
      if case .stopping? = worker[container: name]?.phase {
        exited(&worker, spec, ContainerExit(137), &effects)
      }
    case .probed(let kind, let status, let lacksProgram, let text):
      probed(&worker, spec, kind, status, lacksProgram: lacksProgram, text, registry, &effects)
    case .probe(let kind): probe(&worker, spec, kind, registry, &effects)
    case .hooked(let kind, let status):
      hookFinished(&worker, spec, kind, status, registry, &effects)
    }
  }

  private mutating func started(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard let spot = worker.spot(of: spec.name), worker[spot].phase == .starting else { return }
    if registry.hasCustomImages || lastLaunch?.fits(spec.name, of: worker.pod) == false {
      lastLaunch = nil
    }
    let launch = lastLaunch ?? ContainerLaunch(spec, of: worker.pod, registry)
    lastLaunch = launch
    worker[spot].build = launch.build
    if !spec.env.isEmpty { worker[spot].podAtStart = worker.pod }
    if launch.needsCreation {
      return effects.change(.create(.container(node: node, pod: worker.uid, name: spec.name)))
    }
    start(&worker, spec, spot, launch, failing: nil, registry, &effects)
  }

  /// Handles the result of `ContainerChange.create` for the container that `lastLaunch` describes.
  package mutating func created(
    _ worker: inout PodWorker, _ name: String, _ problem: CreationProblem?,
    _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard let spot = worker.spot(of: name), let launch = lastLaunch else { return }
    let spec = worker.spec(of: spot)
    switch problem {
    case .configuration(let text)?:
      postpone(&worker, spot, .createContainerConfigError, text, &effects)
    case .creation(let text)?: postpone(&worker, spot, .createContainerError, text, &effects)
    case .start(let text, _)?: start(&worker, spec, spot, launch, failing: text, registry, &effects)
    case nil: start(&worker, spec, spot, launch, failing: nil, registry, &effects)
    }
  }

  private mutating func start(
    _ worker: inout PodWorker, _ spec: Container, _ spot: PodWorker.Spot, _ launch: ContainerLaunch,
    failing error: String?, _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    let texts = worker.texts(of: spec)
    event(
      worker, "Created", texts.created(in: reports.kubeletRelease), container: spec.name, &effects)
    worker[spot].containerID = "containerd://" + random.hexadecimal(words: 4)
    worker[spot].image = texts.normalizedImage
    worker[spot].imageID = texts.imageID
    worker[spot].isServer = launch.isServer
    if let error { return failStart(&worker, spec, spot, error, &effects) }
    if !launch.isPossible {
      effects.report(
        MissingPrograms.limitation(executing: launch.line.first ?? "", in: registry.image(of: spec))
      )
    }
    guard launch.isPossible || launch.scriptFailure != nil else {
      let cause =
        "error during container init: exec: \(quoted(launch.line.first ?? "")): executable file not found in $PATH"
      return failStart(&worker, spec, spot, CreationProblem.runcError(cause), &effects)
    }
    worker[spot].run(spec, since: effects.now)
    event(
      worker, "Started", texts.started(in: reports.kubeletRelease), container: spec.name, &effects)
    let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: spec.name)
    effects.change(.renew(place))
    if launch.isServer {
      effects.change(.serve(place, commonImage: launch.isCommon ? spec.image : nil))
    } else {
      run(launch.scriptFailure ?? launch.line, worker.uid, spec, &effects)
    }
    // The container is not reported as running until its postStart hook has finished.
    if runHook(.postStart, &worker, spec, registry, &effects) { return }
    startProbes(&worker, spec, &effects)
    sync(&worker, registry, &effects)
  }

  private mutating func failStart(
    _ worker: inout PodWorker, _ spec: Container, _ spot: PodWorker.Spot, _ problem: String,
    _ effects: inout Effects
  ) {
    var end = ContainerTerminated()
    end.exitCode = 128
    end.reason = "StartError"
    end.message = problem
    end.startedAt = Time(unixSeconds: 0)
    end.finishedAt = Time(effects.now)
    end.containerID = worker[spot].containerID
    worker[spot].phase = .ended
    worker[spot].termination = end
    worker[spot].waitingReason = nil
    worker[spot].message = ""
    if !worker.configuration.items.isEmpty { worker.configuration.isFresh = false }
    let container = worker[spot]
    worker[spot].notBefore =
      container.restarts > 0 ? effects.now + .seconds(max(10, container.backOff)) : nil
    event(
      worker, "Failed", "Error: \(problem)", container: spec.name, isWarning: true, &effects)
    scheduleSync(&worker, after: Self.relistTime, &effects)
  }

  private func run(_ line: [String], _ uid: String, _ spec: Container, _ effects: inout Effects) {
    var context = ProcessContext()
    context.place = .container(node: node, pod: uid, name: spec.name)
    context.isInteractive = spec.hasInput
    context.isTerminal = spec.rest["tty"]?.bool == true
    effects.spawn(
      ProcessSpec(
        line: line.map(shellQuoted).joined(separator: " "), context: context, role: .container))
  }

  mutating func exited(
    _ worker: inout PodWorker, _ spec: Container, _ exit: ContainerExit, _ effects: inout Effects
  ) {
    guard end(&worker, spec.name, exit, &effects) else { return }
    scheduleSync(&worker, after: worker.isStopping ? Milliseconds(50) : Self.relistTime, &effects)
  }

  /// Handles the exit of a container's program in the runtime; false when no such container is running.
  @discardableResult
  func end(
    _ worker: inout PodWorker, _ name: String, _ exit: ContainerExit, _ effects: inout Effects
  ) -> Bool {
    guard var container = worker[container: name], container.isAlive else { return false }
    var end = ContainerTerminated()
    end.exitCode = exit.status
    end.reason = Self.terminationReason(of: exit)
    end.message = exit.terminationMessage
    end.startedAt = container.startedAt.map { Time($0) }
    end.finishedAt = Time(effects.now)
    end.containerID = container.containerID
    let runTime = effects.now - (container.startedAt ?? effects.now)
    // Ten minutes without a crash reset the back-off.
    if runTime > .seconds(600) { container.backOff = 0 }
    container.phase = .ended
    container.termination = end
    container.isReady = false
    container.hasStarted = false
    container.hook = nil
    container.lastKiller = container.killer
    container.killer = nil
    container.failures = []
    container.interruption = container.hasInjectedFault ? .outage : nil
    container.isHung = false
    container.hasInjectedFault = false
    container.notBefore =
      container.backOff > 0 ? effects.now + .seconds(container.backOff) : nil
    worker[container: name] = container
    if !worker.configuration.items.isEmpty { worker.configuration.isFresh = false }
    effects.change(.end(.container(node: node, pod: worker.uid, name: name)))
    return true
  }

  private static func terminationReason(of exit: ContainerExit) -> String {
    if exit.isOutOfMemory { return "OOMKilled" }
    return exit.status == 0 ? "Completed" : "Error"
  }

  // MARK: Stopping

  /// Terminates a pod's containers. Once none is running, reports the final status and confirms the
  /// deletion.
  mutating func stop(_ worker: inout PodWorker, _ registry: ImageRegistry, _ effects: inout Effects)
  {
    if worker.hasNoLiveContainers {
      if worker.isGone {
        forget(&worker, &effects)
      } else {
        report(&worker, &effects)
        if worker.pod.metadata.isBeingDeleted { confirmDeletion(worker, &effects) }
      }
      return
    }
    var grace =
      worker.pod.metadata.deletionGracePeriodSeconds
      ?? worker.pod.spec.terminationGracePeriodSeconds ?? 30
    if case .eviction? = worker.failure { grace = Self.minimumGraceSeconds }
    var ending: [String] = []
    // Sidecars stop after the other containers, the last one first, in what is left of the grace period (KEP-753).
    let sidecars = worker.pod.spec.initContainers.filter { $0.restartPolicy == "Always" }.map(
      \.name)
    let alive = sidecars.isEmpty ? [] : worker.allContainers.filter(\.isAlive).map(\.name)
    let nextSidecar = alive.allSatisfy(sidecars.contains) ? alive.last : nil
    if nextSidecar != nil, let since = worker.stoppingSince {
      grace = max(min(grace, Self.minimumGraceSeconds), grace -| (effects.now - since).count / 1000)
    }
    for var container in worker.allContainers {
      switch container.phase {
      case .running where sidecars.contains(container.name) && container.name != nextSidecar: break
      case .running:
        event(
          worker, "Killing", "Stopping container \(container.name)", container: container.name,
          &effects)
        container.phase = .stopping(since: effects.now)
        worker[container: container.name] = container
        ending.append(container.name)
      case .starting:
        container.phase = .ended
        worker[container: container.name] = container
        if !sidecars.isEmpty { scheduleSync(&worker, &effects) }
      default: break
      }
    }
    for name in ending { endContainer(&worker, name, grace, registry, &effects) }
    report(&worker, &effects)
    if worker.hasNoLiveContainers { scheduleSync(&worker, &effects) }
  }

  /// Sends SIGTERM, then SIGKILL after the grace period. A shell or `sleep` that runs as PID 1
  /// ignores SIGTERM.
  func terminate(
    _ worker: PodWorker, _ name: String, _ grace: Int64, _ effects: inout Effects
  ) {
    let isServer = worker[container: name]?.isServer ?? false
    effects.stopContainer(node: node, pod: worker.uid, name: name)
    if isServer, worker[container: name]?.isHung != true {
      let place = Place.container(node: node, pod: worker.uid, name: name)
      effects.change(.terminateServer(place, grace: grace))
    } else {
      effects.wake(
        component, .runtime(pod: worker.uid, container: name, .killed),
        after: .seconds(max(0, grace)))
    }
  }

  /// Restarts a container that failed its liveness or startup probe.
  mutating func kill(
    _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind, _ probe: Probe,
    _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    event(
      worker, "Killing",
      "Container \(spec.name) failed \(kind == .startup ? "startup" : "liveness") probe, will be restarted",
      container: spec.name, rationale: Rationale(.probe(kind)), &effects)
    worker[container: spec.name]?.phase = .stopping(since: effects.now)
    let grace =
      probe.rest["terminationGracePeriodSeconds"]?.int ?? worker.pod.spec
      .terminationGracePeriodSeconds ?? 30
    endContainer(&worker, spec.name, grace, registry, &effects)
  }
}
