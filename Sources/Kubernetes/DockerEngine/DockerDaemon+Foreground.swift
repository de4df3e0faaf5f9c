import Simulation

// Containers that have somebody's terminal: `docker run` without `-d`, `docker compose up`.
extension DockerDaemon {
  /// A signal for such a program is one for its containers.
  package static func forwardSignal(
    _ signal: String, from pid: Int, cause: EventID?, _ env: inout some DockerEnvironment
  ) {
    guard !env.docker.engines.isEmpty, signal != "STOP", signal != "CONT", signal != "KILL" else {
      return
    }
    for (host, container, end) in env.docker.foregroundContainers(of: pid) {
      guard let place = env.docker.engineIndex(on: host) else { continue }
      env.docker.engines[place].attached.removeAll { $0.pid == pid && $0.container == container.id }
      var effects: [DockerEffect] = []
      let request: DockerRequest =
        end == .stop
        ? .stop(container.id, DockerStopOptions()) : .kill(container.id, signal: signal)
      _ = env.docker.engines[place].handle(request, from: pid, at: env.now, env.registry, &effects)
      apply(effects, on: host, cause: cause ?? EventID(0), &env)
    }
  }
}
