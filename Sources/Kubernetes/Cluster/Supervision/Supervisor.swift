import Simulation

/// The control over units and control plane components that `Supervisor` needs.
protocol SupervisorEnvironment: UnitStatusEnvironment {
  var now: Instant { get }
  var faults: Faults { get set }
  var unitLog: UnitLog { get set }

  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
  mutating func cancelTimers(of component: Component)

  // MARK: Units

  mutating func set(_ component: Component, down isDown: Bool, cause: EventID?)
  mutating func log(_ change: UnitLog.Change, of component: Component)
  mutating func inflict(_ fault: ComponentFault, onNetworkUnit name: String, of host: String)
  mutating func shutDownDocker(on host: String, cause: EventID?)

  // MARK: Control plane

  mutating func moveManifest(of component: Component, away isAway: Bool) -> Bool
  mutating func killContainer(of component: Component, status: Int32) -> Bool
  mutating func setHealth(of component: Component, isHung: Bool)
  mutating func setMember(_ index: Int, up isUp: Bool, cause: EventID?)
  mutating func giveUpLease(of component: Component)
  mutating func logLostLease(of component: Component)
  mutating func chooseActiveInstances(cause: EventID?)
  mutating func answerWaiting(cause: EventID?)
}

/// Stops, starts, suspends and restarts units and control plane components.
enum Supervisor {
  /// The microseconds that the API server takes to start listening.
  private static let serverStart: Int64 = 3_000_000

  static func inflict(
    _ fault: ComponentFault, on component: Component, cause: EventID?,
    _ env: inout some SupervisorEnvironment
  ) {
    switch fault {
    case .stop:
      if env.moveManifest(of: component, away: true) { return }
      if !env.faults.isDown(component) { env.giveUpLease(of: component) }
      // Cancel any pending restart.
      env.cancelTimers(of: component)
      env.set(component, down: true, cause: cause)
      env.log(.stopped, of: component)
      if case .unit("docker", let host) = component {
        env.shutDownDocker(on: host, cause: cause)
      }
    case .start:
      env.faults.set(component, delay: 0)
      if env.faults.isHung(component) { return resume(component, &env) }
      if env.moveManifest(of: component, away: false) { return }
      guard env.faults.isDown(component) else { return }
      env.cancelTimers(of: component)
      let delay = component == .apiServer ? Self.serverStart : 0
      env.log(.started, of: component)
      env.schedule(
        .wake(component, .restart), afterMicroseconds: delay, cause: cause, background: false)
    case .crash: exit(component, 137, cause: cause, &env)
    case .hang: hang(component, &env)
    case .slow(let delay): env.faults.set(component, delay: delay)
    }
  }

  /// Handles a component's unrequested exit. Its supervisor, systemd or the kubelet, restarts it.
  static func exit(
    _ component: Component, _ status: Int32, cause: EventID?,
    _ env: inout some SupervisorEnvironment
  ) {
    env.logLostLease(of: component)
    if case .unit(let name, let host) = component, env.isNetworkUnit(name, on: host) {
      return env.inflict(.crash, onNetworkUnit: name, of: host)
    }
    if env.killContainer(of: component, status: status) || env.faults.isDown(component) { return }
    env.log(.ended(status), of: component)
    env.cancelTimers(of: component)
    env.set(component, down: true, cause: nil)
    env.schedule(
      .wake(component, .restart), afterMicroseconds: restartTime(of: component, env), cause: cause,
      background: true)
  }

  static func restart(
    _ component: Component, cause: EventID, _ env: inout some SupervisorEnvironment
  ) {
    env.log(.started, of: component)
    if component == .apiServer, !env.etcd.isReachable {
      // The API server tries to reach etcd for twenty seconds, exits, and is restarted.
      env.schedule(
        .wake(component, .restart), afterMicroseconds: 25_000_000, cause: cause, background: true)
      return
    }
    if case .kubelet(let host) = component, let fault = KubeletStartup.fault(on: host, env) {
      if let unit = UnitStatus.unit(of: component, env)?.unit {
        let pid: Int = env.unitLog.pid(of: unit, on: host)
        env.unitLog.note(fault, on: host, pid: pid, at: env.now)
      }
      if !fault.isAlive {
        env.schedule(
          .wake(component, .restart), afterMicroseconds: restartTime(of: component, env),
          cause: cause, background: true)
      }
      return
    }
    env.set(component, down: false, cause: cause)
  }

  /// The microseconds that systemd waits before it starts a program that has ended by itself.
  private static func restartTime(of component: Component, _ env: some SupervisorEnvironment)
    -> Int64
  {
    (UnitStatus.unit(of: component, env)?.unit.restartSeconds ?? 5) * 1_000_000
  }

  private static func hang(_ component: Component, _ env: inout some SupervisorEnvironment) {
    guard !env.faults.isDown(component) else { return }
    env.faults.hold(component)
    env.setHealth(of: component, isHung: true)
    if case .etcd(let member) = component { env.setMember(member, up: false, cause: nil) }
    env.chooseActiveInstances(cause: nil)
  }

  /// Continues a hung component (SIGCONT), and delivers its queued events in order.
  private static func resume(_ component: Component, _ env: inout some SupervisorEnvironment) {
    for signal in env.faults.release(component) {
      env.schedule(signal.body, afterMicroseconds: 0, cause: nil, background: signal.isBackground)
    }
    env.setHealth(of: component, isHung: false)
    switch component {
    case .apiServer: env.answerWaiting(cause: nil)
    case .etcd(let member): env.setMember(member, up: true, cause: nil)
    // Another instance may be the leader by now, so this one exits and restarts.
    case .standby: _ = env.killContainer(of: component, status: 1)
    default: break
    }
    if case .etcd = component { env.chooseActiveInstances(cause: nil) }
  }
}
