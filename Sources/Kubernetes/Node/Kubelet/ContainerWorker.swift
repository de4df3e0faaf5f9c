import Resources
import Simulation

/// How far a kubelet has got with one container.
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
  /// Why it waits, as `state.waiting` shows it.
  package var reason = ""
  package var message = ""
  package var restarts: Int32 = 0
  /// True from `stop` to `start`: the kubelet does not start the container again.
  package var isKeptDown = false
  /// True while SIGSTOP holds its programs, which therefore do not end at SIGTERM.
  package var isHung = false
  /// True while a fault verb affects the current run.
  package var hasInjectedFault: Bool = false
  /// What ended the last run from outside.
  var interruption: ContainerAccount.Ending.Interruption?
  /// The end of the current or last run.
  package var termination: ContainerTerminated? {
    get { end?.wrappedValue }
    set { end = newValue.map { Shared(wrappedValue: $0) } }
  }
  /// The end of the run before.
  package var lastTermination: ContainerTerminated? {
    get { endBefore?.wrappedValue }
    set { endBefore = newValue.map { Shared(wrappedValue: $0) } }
  }
  // Most containers have none: behind references they are small.
  private var end: Shared<ContainerTerminated>?
  private var endBefore: Shared<ContainerTerminated>?
  package var containerID = ""
  /// The image that it runs: its whole name, and its identity.
  package var image = ""
  package var imageID = ""
  /// The learner's own image that it started from, whose tag may name another by now.
  var build: Shared<Image>?
  /// The pod as it was when the container last started, if the container has variables.
  var podAtStart: Object<Pod>?
  /// When the next try of a pull or a start may be made.
  package var notBefore: Instant?
  /// Seconds of the last back-off.
  package var backOff: Int64 = 0
  package var imageBackOff: Int64 = 0
  package var startedAt: Instant?
  package var isReady = false
  package var hasStarted = false
  /// Runs the image's server, which ends at SIGTERM.
  package var isServer = false
  /// Its definition has changed while it ran: it runs again, however it ends.
  var isRedefined = false
  package var probes = Probes()
  /// The latest failure of each probe that has not succeeded since.
  package var failures: [Failure] = []
  /// Why the kubelet is killing the current run, and why it killed the last one that ended.
  var killer: Shared<Failure>?
  var lastKiller: Shared<Failure>?
  /// The running hook; nothing else may proceed until it ends.
  package var hook: HookKind?
  /// Seconds that a container which is being stopped may take in all.
  var grace: Int64 = 0

  /// A failed probe, or without a kind a failed postStart hook.
  package struct Failure: Sendable {
    let kind: ProbeKind?
    var output: String = ""
    var status: Int32 = 1
  }

  /// Keeps a probe's output; nil is a success.
  mutating func record(_ kind: ProbeKind, failure: String?, status: Int32 = 1) {
    if !failures.isEmpty { failures.removeAll { $0.kind == kind } }
    if let failure { failures.append(Failure(kind: kind, output: failure, status: status)) }
  }

  /// Counts of the three probes.
  package struct Probes: Hashable, Sendable {
    /// One probe's counts since it last gave the other answer.
    package struct Count: Hashable, Sendable {
      package var failures: Int32 = 0
      package var successes: Int32 = 0
      package var hasAnswered = false
      /// The due time of the next or running check; an earlier timer is from an earlier run or process.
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

  /// Its program runs from now on.
  mutating func run(_ spec: Container, since now: Instant) {
    phase = .running(since: now)
    startedAt = now
    reason = ""
    message = ""
    hasStarted = spec.startupProbe == nil
    isReady = spec.readinessProbe == nil && spec.startupProbe == nil
    probes = Probes()
  }

  /// Prepares a restart: counts it and increases the back-off.
  mutating func beginAnew(_ spec: Container) {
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
  func isHeldBack(at now: Instant) -> Bool {
    guard let notBefore, notBefore > now else { return false }
    return reason.hasPrefix("CreateContainer") || reason.hasPrefix("Image")
      || reason == "ErrImagePull"
  }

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
