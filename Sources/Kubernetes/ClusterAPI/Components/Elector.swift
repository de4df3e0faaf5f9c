import Messages
import Resources
import Simulation
import Tree

extension Ticket {
  /// The ticket of requests for the leader election Lease.
  public static let election = Ticket(-5)
}

/// Leader election for one program: the holder of the Lease is active, and other instances wait for
/// the Lease to expire.
///
/// Follows `tools/leaderelection/leaderelection.go` in client-go, with the defaults of
/// kube-scheduler and kube-controller-manager: a 15 s lease duration, a 10 s renew deadline and a 2
/// s retry period.
public struct Elector: Sendable {
  /// The `--leader-elect-*` durations.
  public struct Timing: Sendable {
    let leaseSeconds: Int32
    let renewDeadline: Milliseconds
    let retryPeriod: Milliseconds

    public init(leaseSeconds: Int32, renewDeadline: Milliseconds, retryPeriod: Milliseconds) {
      self.leaseSeconds = leaseSeconds
      self.renewDeadline = renewDeadline
      self.retryPeriod = retryPeriod
    }

    /// The timeout of a request for the Lease (`NewFromKubeconfig`).
    var requestTimeout: Milliseconds { Milliseconds(max(renewDeadline.count / 2, 1_000)) }
  }

  private enum Operation: Sendable { case read, write }

  public let component: Component
  public let user: User
  /// This instance's `holderIdentity`: `HOST_UUID`.
  public let identity: String
  public private(set) var isLeading = false
  /// True once it has failed to renew its Lease, which ends the process.
  public private(set) var hasLostLease: Bool = false
  public var timing = Timing(
    leaseSeconds: 15, renewDeadline: .seconds(10), retryPeriod: .seconds(2))
  private var random: Random
  private var pending: Operation?
  /// The last observed version of the Lease. `observedAt` is when that version was first seen.
  private var observed: Object<Lease>?
  private var observedAt = Instant.zero
  /// When the current renewal began, or nil if none is in progress.
  private var renewalBegan: Instant?

  public init(_ component: Component, _ user: User, host: String, random: Random) {
    self.component = component
    self.user = user
    self.random = random
    identity = host + "_" + self.random.uuid()
  }

  /// Tries to acquire or renew the Lease. Call it when the `.elect` timer fires.
  public mutating func attempt(_ effects: inout Effects) {
    guard isLeading else { return read(&effects) }
    let began = renewalBegan ?? effects.now
    renewalBegan = began
    if effects.now >= began + timing.renewDeadline { return lose(&effects) }
    renew(&effects)
  }

  /// Handles the response to a Lease request. Returns true if this instance has just become the
  /// leader, and nil if the response is for another request.
  public mutating func receive(
    _ response: Response, _ ticket: Ticket, _ recorder: inout EventRecorder,
    _ effects: inout Effects
  ) -> Bool? {
    guard ticket == .election, let pending else { return nil }
    self.pending = nil
    if let failure = response.failure {
      switch (pending, failure.code) {
      case (.read, 404): write(.create, Lease(), Metadata(name: component.name), &effects)
      // The write conflicted, or the Lease is gone: a leader reads it again before giving up.
      case (.write, 404): read(&effects)
      case (.write, 409) where isLeading: read(&effects)
      default: retry(&effects)
      }
      return false
    }
    guard let lease = response.record as? Object<Lease> else { return false }
    if pending == .read {
      observe(lease, effects.now)
      if isFree(effects.now) { acquire(lease, &effects) } else { retry(&effects) }
      return false
    }
    observed = lease
    observedAt = effects.now
    renewalBegan = nil
    effects.wake(component, .elect, after: timing.retryPeriod, background: true)
    if isLeading { return false }
    isLeading = true
    recorder.record(
      EventDraft(
        object: lease, reason: "LeaderElection", message: identity + " became leader",
        isWarning: false), &effects)
    return true
  }

  /// The request that releases the Lease, so that the next leader need not wait for it to expire
  /// (`ReleaseOnCancel`). Nil if this instance is not the leader.
  public func release(at now: Instant) -> Request? {
    guard isLeading, let observed else { return nil }
    var body = observed.body
    body.spec.holderIdentity = ""
    body.spec.leaseDurationSeconds = 1
    body.spec.renewTime = MicroTime(now)
    body.spec.acquireTime = MicroTime(now)
    // Update unconditionally, since a renewal may still be in flight.
    var metadata = observed.metadata
    metadata.resourceVersion = ""
    return request(.update, Object(metadata, body))
  }

  // MARK: The Lease

  private mutating func observe(_ lease: Object<Lease>, _ now: Instant) {
    guard lease.body.spec != observed?.body.spec else { return }
    observed = lease
    observedAt = now
  }

  /// True when the Lease can be taken. Expiry counts from when its last change was seen, by the local clock.
  private func isFree(_ now: Instant) -> Bool {
    guard let spec = observed?.body.spec, let holder = spec.holderIdentity, !holder.isEmpty,
      holder != identity
    else { return true }
    return now > observedAt + .seconds(Int64(spec.leaseDurationSeconds ?? 0))
  }

  private mutating func acquire(_ lease: Object<Lease>, _ effects: inout Effects) {
    var body = lease.body
    if body.spec.holderIdentity != identity {
      body.spec.leaseTransitions = (body.spec.leaseTransitions ?? 0) +| 1
      body.spec.acquireTime = MicroTime(effects.now)
    }
    write(.update, body, lease.metadata, &effects)
  }

  private mutating func renew(_ effects: inout Effects) {
    guard let observed else { return read(&effects) }
    write(.update, observed.body, observed.metadata, &effects)
  }

  private mutating func read(_ effects: inout Effects) {
    var request = Request(.get, Catalog.leases, namespace: "kube-system", name: component.name)
    request.user = user
    send(request, .read, &effects)
  }

  private mutating func write(
    _ verb: RequestVerb, _ body: Lease, _ metadata: Metadata, _ effects: inout Effects
  ) {
    var body = body
    var metadata = metadata
    metadata.namespace = "kube-system"
    body.spec.holderIdentity = identity
    body.spec.leaseDurationSeconds = timing.leaseSeconds
    body.spec.renewTime = MicroTime(effects.now)
    if verb == .create {
      body.spec.acquireTime = MicroTime(effects.now)
      body.spec.leaseTransitions = 0
    }
    send(request(verb, Object(metadata, body)), .write, &effects)
  }

  private func request(_ verb: RequestVerb, _ lease: Object<Lease>) -> Request {
    var request = Request(verb, Catalog.leases, namespace: "kube-system")
    if verb == .update { request.name = component.name }
    request.body = .record(lease)
    request.user = user
    request.manager = component.name
    request.client = component
    return request
  }

  private mutating func send(_ request: Request, _ pending: Operation, _ effects: inout Effects) {
    var request = request
    let remaining =
      renewalBegan.map { $0 + timing.renewDeadline - effects.now } ?? timing.requestTimeout
    request.timeout = min(remaining, timing.requestTimeout)
    self.pending = pending
    // A leader's renewals are background work, but the cluster is not settled before it has
    // leaders.
    effects.send(request, .election, background: isLeading)
  }

  /// Schedules a retry; non-leaders add jitter, up to a little more than twice the period (`JitterFactor`).
  private mutating func retry(_ effects: inout Effects) {
    var delay = timing.retryPeriod
    if isLeading, let renewalBegan {
      // Wake up no later than the renew deadline.
      let remaining = renewalBegan + timing.renewDeadline - effects.now
      delay = max(.zero, min(delay, remaining))
    } else {
      delay = delay + Milliseconds(Int64(random.below(Int(timing.retryPeriod.count * 12 / 10))))
    }
    effects.wake(component, .elect, after: delay, background: true)
  }

  /// Exits after losing the Lease, since another instance may be the leader by now.
  private mutating func lose(_ effects: inout Effects) {
    isLeading = false
    hasLostLease = true
    let seconds = timing.renewDeadline.count / 1_000
    effects.note(
      Note(
        nil,
        Text(
          "\(component.name) could not renew its Lease for \(seconds) seconds: it ends itself, since another one may lead by now.",
          "\(component.name) 连续 \(seconds) 秒未能续约：此时可能已有其他实例成为领导者，因此它自行退出。")))
    effects.exit(1)
  }
}
