import ClusterAPI
import Resources
import Simulation
import Tree

extension Kubelet {
  /// Schedules the first check of each probe. The world is not settled until each probe has
  /// produced a result.
  func startProbes(_ worker: inout PodWorker, _ spec: Container, _ effects: inout Effects) {
    for kind in [ProbeKind.startup, .liveness, .readiness] {
      guard let probe = spec.probe(kind) else { continue }
      let delay = Milliseconds.seconds(Int64(probe.initialDelaySeconds)) + Milliseconds(200)
      setProbe(kind, &worker, spec, after: delay, &effects)
    }
  }

  func setProbe(
    _ kind: ProbeKind, _ worker: inout PodWorker, _ spec: Container, after delay: Milliseconds,
    background: Bool = false, _ effects: inout Effects
  ) {
    worker[container: spec.name]?.probes[kind].due = effects.now + delay
    effects.wake(
      component, .runtime(pod: worker.uid, container: spec.name, .probe(kind)), after: delay,
      background: background)
  }

  /// Handles a probe's timer. Starts an exec probe, or schedules the next check if the probe cannot
  /// run yet.
  mutating func probe(
    _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard let container = worker[container: spec.name], container.isRunning,
      container.probes[kind].isDue(at: effects.now), let probe = spec.probe(kind)
    else { return }
    let isHeldBack = kind != .startup && spec.startupProbe != nil && !container.hasStarted
    if !isHeldBack, !(kind == .startup && container.hasStarted) {
      if let command = probe.exec?.command {
        // The next check is scheduled when this one finishes.
        return runProbe(
          command, within: max(1, probe.timeoutSeconds), worker.uid, spec, kind, &effects)
      }
      // `Prober` runs network probes, so one only gets here if its named port does not exist.
      if case .string(let name)? = probe.port {
        let error = "strconv.Atoi: parsing \(quoted(name)): invalid syntax"
        return discard(error, &worker, spec, kind, probe, &effects)
      }
    }
    scheduleNext(&worker, spec, kind, probe, isHeldBack: isHeldBack, &effects)
  }

  /// A probe that cannot be run counts neither as a success nor as a failure (`doProbe`).
  private mutating func discard(
    _ error: String, _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind,
    _ probe: Probe,
    _ effects: inout Effects
  ) {
    worker[container: spec.name]?.record(kind, failure: error)
    event(
      worker, "Unhealthy", "\(kind.title) probe errored: \(error)", container: spec.name,
      isWarning: true, rationale: Rationale(.probe(kind)),
      &effects)
    scheduleNext(&worker, spec, kind, probe, isHeldBack: false, isErrored: true, &effects)
  }

  private func scheduleNext(
    _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind, _ probe: Probe,
    isHeldBack: Bool, isErrored: Bool = false, _ effects: inout Effects
  ) {
    let hasStarted = worker[container: spec.name]?.hasStarted ?? false
    let isAwaited = isHeldBack || (kind == .startup && !hasStarted)
    // Probes run on a ticker, so the duration of one check does not delay the next
    // (pkg/kubelet/prober/worker.go).
    let period = max(1, Int64(probe.periodSeconds)) * 1_000_000
    let due = worker[container: spec.name]?.probes[kind].due ?? effects.now
    let delay = period - (effects.now.microseconds - due.microseconds) % period
    worker[container: spec.name]?.probes[kind].due = effects.now.after(microseconds: delay)
    effects.wake(
      component, .runtime(pod: worker.uid, container: spec.name, .probe(kind)),
      afterMicroseconds: delay, background: !isAwaited || isErrored)
  }

  /// Starts an exec probe's command in the container. `probed` handles the result.
  private func runProbe(
    _ command: [String], within seconds: Int32, _ uid: String, _ spec: Container, _ kind: ProbeKind,
    _ effects: inout Effects
  ) {
    var context = ProcessContext()
    context.place = .container(node: node, pod: uid, name: spec.name)
    var process = ProcessSpec(
      line: command.map(shellQuoted).joined(separator: " "), context: context, role: .probe(kind))
    process.timeout = (
      .seconds(Int64(seconds)),
      "command timed out: \(quoted(command.joined(separator: " "))) timed out after \(seconds)s"
    )
    effects.spawn(process)
  }

  /// Handles a probe's result. `status` is 0 for success.
  mutating func probed(
    _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind, _ status: Int32,
    lacksProgram: Bool, _ output: String,
    _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard let container = worker[container: spec.name], container.isRunning,
      container.probes[kind].due <= effects.now, let probe = spec.probe(kind)
    else { return }
    // `maxReadLength` in pkg/probe/exec.
    let text = String(output.prefix(10 << 10))
    if status == 127, lacksProgram, let program = probe.exec?.command.first {
      let cause =
        program.contains("/")
        ? "stat \(program): no such file or directory" : "executable file not found in $PATH"
      let error =
        "rpc error: code = Unknown desc = failed to exec in container: failed to start exec \(quoted(worker.sandboxID)): OCI runtime exec failed: exec failed: unable to start container process: exec: \(quoted(program)): \(cause): unknown"
      return discard(error, &worker, spec, kind, probe, &effects)
    }
    if recordResult(
      &worker, spec, kind, probe, status == 0 ? nil : text, status: status, registry, &effects)
    {
      return
    }
    scheduleNext(&worker, spec, kind, probe, isHeldBack: false, &effects)
  }

  /// Records a probe's result. Returns true if the container is being killed because of it.
  private mutating func recordResult(
    _ worker: inout PodWorker, _ spec: Container, _ kind: ProbeKind, _ probe: Probe,
    _ failure: String?, status: Int32,
    _ registry: ImageRegistry, _ effects: inout Effects
  ) -> Bool {
    guard var container = worker[container: spec.name] else { return false }
    container.probes[kind].hasAnswered = true
    container.record(kind, failure: failure, status: status)
    if let failure {
      container.probes[kind].failures += 1
      container.probes[kind].successes = 0
      let message = failure.last == "\n" ? String(failure.dropLast()) : failure
      event(
        worker, "Unhealthy", "\(kind.title) probe failed: \(message)", container: spec.name,
        isWarning: true, rationale: Rationale(.probe(kind)), &effects)
    } else {
      container.probes[kind].successes += 1
      container.probes[kind].failures = 0
    }
    let wasReady: Bool = container.isReady
    applyThresholds(kind, probe, &container)
    worker[container: spec.name] = container
    if kind == .startup, container.hasStarted { finishStartup(&worker, spec, &effects) }
    let hasFailed = container.probes[kind].failures >= probe.failureThreshold
    if hasFailed, kind != .readiness {
      worker[container: spec.name]?.killer = container.failures.last.map {
        Shared(wrappedValue: $0)
      }
      effects.change(.noteServers(.container(node: node, pod: worker.uid, name: spec.name)))
      kill(&worker, spec, kind, probe, registry, &effects)
      return true
    }
    let isStatusCurrent: Bool =
      container.isReady == wasReady && worker.confirmedRelease == reports.kubeletRelease
    if isStatusCurrent, Shortcut.unchangedStatus.isEnabled { return false }
    report(&worker, &effects)
    worker.confirmedRelease = canReport(worker) ? reports.kubeletRelease : nil
    return false
  }

  private func applyThresholds(
    _ kind: ProbeKind, _ probe: Probe, _ container: inout ContainerWorker
  ) {
    let hasPassed = container.probes[kind].successes >= probe.successThreshold
    let hasFailed = container.probes[kind].failures >= probe.failureThreshold
    switch kind {
    case .startup: if hasPassed { container.hasStarted = true }
    case .readiness:
      if hasPassed { container.isReady = true }
      if hasFailed { container.isReady = false }
    case .liveness: break
    }
  }

  /// Hands over from the startup probe to the readiness probe, which runs as soon as its initial
  /// delay allows.
  private func finishStartup(_ worker: inout PodWorker, _ spec: Container, _ effects: inout Effects)
  {
    // The containers after a sidecar wait for it to start.
    if spec.restartPolicy == "Always" { scheduleSync(&worker, &effects) }
    guard let probe = spec.readinessProbe else {
      worker[container: spec.name]?.isReady = true
      return
    }
    let age = effects.now - (worker[container: spec.name]?.startedAt ?? effects.now)
    guard age >= .seconds(Int64(probe.initialDelaySeconds)) else { return }
    setProbe(.readiness, &worker, spec, after: Milliseconds(1), &effects)
  }
}

extension Container {
  func probe(_ kind: ProbeKind) -> Probe? {
    switch kind {
    case .startup: startupProbe
    case .liveness: livenessProbe
    case .readiness: readinessProbe
    }
  }

  /// Resolves a port number or name. Returns nil for an unknown name.
  func number(_ port: IntOrString) -> Int32? {
    switch port {
    case .int(let number): Int32(number)
    case .string(let name): ports.first { $0.name == name }?.containerPort
    }
  }
}

extension RuntimeStep {
  /// True for a probe's timer and for a passing liveness or readiness probe, which start and stop no container.
  var isRoutine: Bool {
    switch self {
    case .probe: true
    case .probed(let kind, let status, _, _): status == 0 && kind != .startup
    default: false
    }
  }
}

extension ProbeKind {
  /// The field of a container that defines the probe.
  package var field: String {
    switch self {
    case .startup: "startupProbe"
    case .liveness: "livenessProbe"
    case .readiness: "readinessProbe"
    }
  }

  var title: String {
    switch self {
    case .startup: "Startup"
    case .liveness: "Liveness"
    case .readiness: "Readiness"
    }
  }
}
