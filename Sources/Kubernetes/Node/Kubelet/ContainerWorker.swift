import Resources
import Simulation

/// A kubelet's state for one container.
package struct ContainerWorker: Sendable {
  package enum Phase: Hashable, Sendable {
    case waiting
    case pulling(since: Instant)
    case starting
    case running(since: Instant)
    case stopping(since: Instant)
    case ended
  }

  package let name: String
  package var phase = Phase.waiting
  /// The reason in `state.waiting`. Nil while the container waits for no specific reason.
  var waitingReason: WaitingReason?
  /// `waitingReason` as the API shows it, or an empty string.
  package var reason: String { waitingReason?.rawValue ?? "" }
  package var message = ""
  package var restarts: Int32 = 0
  /// True between the fault commands `stop` and `start`, while the kubelet does not restart the
  /// container.
  package var isKeptDown = false
  /// True while the container's processes are stopped by SIGSTOP, and therefore ignore SIGTERM.
  package var isHung = false
  /// True while a fault command affects the current run.
  package var hasInjectedFault: Bool = false
  /// The external event that ended the last run, if any.
  var interruption: ContainerAccount.Ending.Interruption?
  /// How the current run ended. Nil while it has not ended.
  package var termination: ContainerTerminated? {
    get { end?.wrappedValue }
    set { end = newValue.map { Shared(wrappedValue: $0) } }
  }
  /// How the previous run ended.
  package var lastTermination: ContainerTerminated? {
    get { endBefore?.wrappedValue }
    set { endBefore = newValue.map { Shared(wrappedValue: $0) } }
  }
  // These are boxed to keep the struct small, because most containers have neither.
  private var end: Shared<ContainerTerminated>?
  private var endBefore: Shared<ContainerTerminated>?
  package var containerID = ""
  /// The full name of the image that the container runs.
  package var image = ""
  package var imageID = ""
  /// The learner's image that the container started from. Its tag may since have moved to another
  /// image.
  var build: Shared<Image>?
  /// The pod as it was when the container last started, if the container has variables.
  var podAtStart: Object<Pod>?
  /// The earliest time of the next attempt to pull or start.
  package var notBefore: Instant?
  /// The current restart back-off in seconds.
  package var backOff: Int64 = 0
  /// The current pull back-off in seconds.
  package var imageBackOff: Int64 = 0
  package var startedAt: Instant?
  package var isReady = false
  /// True once the container runs and has passed its startup probe, if it has one.
  package var hasStarted = false
  /// True if the main program is a simulated server, which exits on SIGTERM.
  package var isServer = false
  /// True if the container's spec changed while it ran. It then restarts whatever its restart
  /// policy.
  var isRedefined = false
  package var probes = Probes()
  /// The latest failure of each probe that has not succeeded since.
  package var failures: [Failure] = []
  /// Why the kubelet is killing the current run, and why it killed the last one that ended.
  var killer: Shared<Failure>?
  var lastKiller: Shared<Failure>?
  /// The running hook; nothing else may proceed until it ends.
  package var hook: HookKind?
  /// The grace period in seconds while the container is being stopped, including its preStop hook.
  var grace: Int64 = 0

  /// A failed probe or, if `kind` is nil, a failed postStart hook.
  package struct Failure: Sendable {
    let kind: ProbeKind?
    var output: String = ""
    var status: Int32 = 1
  }

  /// Records a probe's result. A nil `failure` means success.
  mutating func record(_ kind: ProbeKind, failure: String?, status: Int32 = 1) {
    if !failures.isEmpty { failures.removeAll { $0.kind == kind } }
    if let failure { failures.append(Failure(kind: kind, output: failure, status: status)) }
  }

  /// Counts of the three probes.
  package struct Probes: Hashable, Sendable {
    /// One probe's consecutive failures or successes.
    package struct Count: Hashable, Sendable {
      package var failures: Int32 = 0
      package var successes: Int32 = 0
      package var hasAnswered = false
      /// The due time of the next or running check. A timer that fires earlier belongs to an
      /// earlier run or kubelet process.
      var due = Instant.zero

      /// The timer of a kubelet that was suspended fires late.
      func isDue(at now: Instant) -> Bool { due != .zero && due <= now }
    }

    private var startup = Count()
    private var liveness = Count()
    private var readiness = Count()

    package subscript(kind: ProbeKind) -> Count {
      get {
        switch kind {
        case .startup: startup
        case .liveness: liveness
        case .readiness: readiness
        }
      }
      set {
        switch kind {
        case .startup: startup = newValue
        case .liveness: liveness = newValue
        case .readiness: readiness = newValue
        }
      }
    }
  }

  init(_ name: String) { self.name = name }

  /// Marks the container as running.
  mutating func run(_ spec: Container, since now: Instant) {
    phase = .running(since: now)
    startedAt = now
    waitingReason = nil
    message = ""
    hasStarted = spec.startupProbe == nil
    isReady = spec.readinessProbe == nil && spec.startupProbe == nil
    probes = Probes()
  }

  /// Prepares a restart: counts it and increases the back-off.
  mutating func prepareRestart(_ spec: Container) {
    if lastTermination != nil || !hasFailedProbe(spec) { backOff = min(300, max(10, backOff * 2)) }
    endBefore = end
    end = nil
    restarts += 1
  }

  /// True when the current or last run was killed for a liveness or startup probe.
  private func hasFailedProbe(_ spec: Container) -> Bool {
    [(ProbeKind.liveness, spec.livenessProbe), (.startup, spec.startupProbe)].contains {
      kind, probe in
      probe.map { probes[kind].failures >= $0.failureThreshold } ?? false
    }
  }

  /// True when the back-off does not delay the restart after a failed probe. The kubelet kills and restarts in one sync,
  /// so it measures from the exit of the previous instance (`doBackOff` in kuberuntime_manager.go).
  func restartsAtOnce(_ spec: Container) -> Bool {
    guard hasFailedProbe(spec), let end = termination?.finishedAt else { return false }
    guard let previous = lastTermination?.finishedAt else { return true }
    return end.unixSeconds - previous.unixSeconds >= backOff
  }

  /// True when a failed pull or start may not be retried yet.
  func isBackingOff(at now: Instant) -> Bool {
    guard let notBefore, notBefore > now else { return false }
    return waitingReason?.delaysRetry == true
  }

  /// True from the start of the container's creation until it exits.
  var isAlive: Bool {
    switch phase {
    case .running, .stopping, .starting: true
    default: false
    }
  }

  package var isRunning: Bool { if case .running = phase { true } else { false } }

  /// True while its processes exist, which includes the preStop hook and the grace period.
  package var hasProcesses: Bool {
    switch phase {
    case .running, .stopping: true
    default: false
    }
  }

  var isBeingStarted: Bool {
    switch phase {
    case .pulling, .starting: true
    case .running: hook == .postStart
    default: false
    }
  }
}
