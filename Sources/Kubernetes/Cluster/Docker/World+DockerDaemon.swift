import Simulation

extension Component {
  static func dockerd(on host: String) -> Component { .unit("docker", on: host) }
}

// dockerd's own end and start. Without `live-restore` its containers do not outlast them.
extension World {
  mutating func changeEngine(
    on host: String, cause: EventID?,
    _ work: (inout DockerEngine, Instant, inout [DockerEffect]) -> Void
  ) {
    guard let index = dockers.firstIndex(where: { $0.host == host }) else { return }
    var effects: [DockerEffect] = []
    work(&dockers[index], now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0))
  }

  /// True when a machine's engine takes requests.
  func isEngineAwake(on host: String) -> Bool {
    !faults.isAway(.dockerd(on: host))
  }

  /// True when a program waits for an engine that hangs: only `start` will end that.
  package func waitsForHungEngine(_ pid: Int) -> Bool {
    guard faults.holdsAny, case .docker(_, let host)? = processes[pid].tape.pending else {
      return false
    }
    return faults.isHung(.dockerd(on: host))
  }

  mutating func shutDownEngine(on host: String, cause: EventID?) {
    changeEngine(on: host, cause: cause) { engine, _, effects in
      engine.isShutDown = true
      for (index, container) in engine.containers.enumerated() {
        if container.state == .restarting { engine.containers[index].state = .exited }
        guard container.isRunning else { continue }
        effects += ["TERM", "KILL"].map { .signal(container: container.id, $0) }
      }
    }
  }

  /// A new dockerd ends the containers that a killed one has left, and starts those whose policy says so.
  mutating func restoreEngine(on host: String, cause: EventID?) {
    shutDownEngine(on: host, cause: cause)
    changeEngine(on: host, cause: cause) { engine, now, effects in
      engine.isShutDown = false
      for (index, container) in engine.containers.enumerated() where container.state == .exited {
        let policy = container.limits.restart.policy
        if policy == .always || policy == .unlessStopped && !container.wasStopped {
          _ = engine.start(index, at: now, &effects)
        }
      }
    }
  }
}

extension DockerEngine {
  /// Switches a container's restart policy off as `docker stop` does, or starts the container.
  mutating func keepDown(
    _ isDown: Bool, _ id: String, at now: Instant, _ effects: inout [DockerEffect]
  ) {
    guard let index = container(id) else { return }
    if containers[index].state == .restarting { containers[index].state = .exited }
    containers[index].wasStopped = isDown
    if !isDown, !isShutDown { _ = start(index, at: now, &effects) }
  }
}
