import Machines
import Simulation

/// The control over containers and processes that `FaultInjector` needs.
protocol FaultEnvironment {
  var faults: Faults { get set }
  var kubelets: Kubelets { get set }

  func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer?
  func roles(ofContainer place: ProcessContext.Place) -> [Component]

  mutating func inflict(_ fault: ComponentFault, on component: Component, cause: EventID?)
  @discardableResult mutating func signal(_ pid: Int, _ name: String, cause: EventID?) -> Bool
  @discardableResult
  mutating func signal(container place: ProcessContext.Place, _ name: String, cause: EventID?)
    -> Bool
  mutating func freeze(container place: ProcessContext.Place, _ isFrozen: Bool, cause: EventID?)
  mutating func keepDown(
    _ isDown: Bool, dockerContainer id: String, on host: String, cause: EventID?)
  mutating func materializeNetwork()
  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
}

/// Injects faults into containers and commands. A container's supervisor is its kubelet, or dockerd.
enum FaultInjector {
  static func inflict(
    _ fault: ComponentFault, onContainer place: ProcessContext.Place, cause: EventID?,
    _ env: inout some FaultEnvironment
  ) {
    let isRunning = env.runtimeContainer(at: place)?.isRunning == true
    if isRunning {
      env.kubelets.changeContainer(at: place) { $0.hasInjectedFault = fault != .start }
    }
    switch fault {
    case .stop:
      keepDown(true, place, cause: cause, &env)
      env.signal(container: place, "TERM", cause: cause)
      // A container's PID 1 may ignore SIGTERM.
      env.signal(container: place, "KILL", cause: cause)
    case .crash: env.signal(container: place, "KILL", cause: cause)
    case .start where !isRunning: keepDown(false, place, cause: cause, &env)
    case .start, .hang, .slow:
      guard isRunning else { return }
      for role in env.roles(ofContainer: place) { env.inflict(fault, on: role, cause: cause) }
      if fault != .start { env.materializeNetwork() }
      if case .slow(let delay) = fault { return env.faults.set(.container(place), delay: delay) }
      if fault == .hang {
        env.faults.hold(.container(place))
      } else {
        env.faults.forget(.container(place))
      }
      env.kubelets.changeContainer(at: place) { $0.isHung = fault == .hang }
      env.freeze(container: place, fault == .hang, cause: cause)
    }
  }

  /// Clears a container's faults and queued requests when its processes end.
  static func endFaults(at place: ProcessContext.Place, _ env: inout some FaultEnvironment) {
    _ = env.faults.takeQueuedRequests(for: place)
    guard env.faults.impairsAny, env.faults.state(of: .container(place)) != .running else { return }
    for component in env.roles(ofContainer: place) + [.container(place)] {
      env.faults.forget(component)
    }
  }

  /// Prevents a container's supervisor from restarting it, or allows and triggers the restart.
  private static func keepDown(
    _ isDown: Bool, _ place: ProcessContext.Place, cause: EventID?,
    _ env: inout some FaultEnvironment
  ) {
    guard case .container(let host, let pod, let name) = place else { return }
    if pod.isEmpty {
      return env.keepDown(isDown, dockerContainer: name, on: host, cause: cause)
    }
    env.kubelets.changeContainer(at: place) { container in
      if container.isKeptDown { container.notBefore = nil }
      container.isKeptDown = isDown
    }
    if !isDown {
      env.schedule(
        .wake(.kubelet(host), .sync(pod: pod)), afterMicroseconds: 0, cause: cause,
        background: false)
    }
  }

  /// Injects a fault into a command. Nothing supervises a command, so it is never restarted.
  static func inflict(
    _ fault: ComponentFault, onProcess pid: Int, cause: EventID?, _ env: inout some FaultEnvironment
  ) {
    switch fault {
    case .stop: env.signal(pid, "TERM", cause: cause)
    case .crash: env.signal(pid, "KILL", cause: cause)
    case .hang: env.signal(pid, "STOP", cause: cause)
    case .slow(let delay): env.faults.set(.process(pid), delay: delay)
    case .start:
      env.faults.forget(.process(pid))
      env.signal(pid, "CONT", cause: cause)
    }
  }
}
