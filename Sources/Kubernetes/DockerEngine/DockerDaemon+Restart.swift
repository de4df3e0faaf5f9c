import Simulation

extension Component {
  package static func dockerd(on host: String) -> Component { .unit("docker", on: host) }
}

// Stopping and starting dockerd. Without `live-restore`, its containers stop with it.
extension DockerDaemon {
  package static func changeEngine(
    on host: String, cause: EventID?, _ env: inout some DockerEnvironment,
    _ work: (inout DockerEngine, Instant, inout [DockerEffect]) -> Void
  ) {
    guard let index = env.docker.engineIndex(on: host) else { return }
    var effects: [DockerEffect] = []
    work(&env.docker.engines[index], env.now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0), &env)
  }

  /// True if a machine's dockerd is running and not hung.
  static func isResponsive(on host: String, _ env: some DockerEnvironment) -> Bool {
    !env.isDown(.dockerd(on: host)) && !env.isHung(.dockerd(on: host))
  }

  package static func shutDown(
    on host: String, cause: EventID?, _ env: inout some DockerEnvironment
  ) {
    changeEngine(on: host, cause: cause, &env) { engine, _, effects in
      engine.isShutDown = true
      for (index, container) in engine.containers.enumerated() {
        if container.state == .restarting { engine.containers[index].state = .exited }
        guard container.isRunning else { continue }
        engine.containers[index].wasInterrupted = true
        engine.containers[index].endedWithDaemon = true
        effects.append(.signal(container: container.id, "TERM"))
      }
    }
    changeEngine(on: host, cause: cause, &env) { engine, _, effects in
      effects += engine.containers.filter(\.isRunning).map { .signal(container: $0.id, "KILL") }
    }
  }

  /// Starts dockerd. It stops any containers that a killed dockerd left running, and then starts
  /// containers according to their restart policies.
  package static func restore(on host: String, cause: EventID?, _ env: inout some DockerEnvironment)
  {
    DaemonConfiguration.report(on: host, &env)
    DockerNetworking.restore(on: host, cause: cause, &env)
    shutDown(on: host, cause: cause, &env)
    changeEngine(on: host, cause: cause, &env) { engine, now, effects in
      engine.isShutDown = false
      for (index, container) in engine.containers.enumerated() where container.state == .exited {
        let policy = container.limits.restart.policy
        if policy == .always || policy == .unlessStopped && !container.wasStopped {
          _ = engine.start(index, at: now, &effects)
          engine.containers[index].startedWithDaemon = true
        }
      }
    }
  }
}

extension DockerEngine {
  /// If `isDown`, suspends a container's restart policy as `docker stop` does. Otherwise, starts
  /// the container.
  package mutating func keepDown(
    _ isDown: Bool, _ id: String, at now: Instant, _ effects: inout [DockerEffect]
  ) {
    guard let index = container(id) else { return }
    if containers[index].state == .restarting { containers[index].state = .exited }
    containers[index].wasStopped = isDown
    if !isDown, !isShutDown { _ = start(index, at: now, &effects) }
  }
}
