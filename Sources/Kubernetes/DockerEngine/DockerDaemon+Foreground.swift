import Simulation

// Containers that are attached to a client's terminal, as with `docker run` without `-d` and
// `docker compose up`.
extension DockerDaemon {
  /// Forwards a signal for a client process to the containers that it is attached to.
  package static func forwardSignal(
    _ signal: String, from pid: Int, cause: EventID?, _ env: inout some DockerEnvironment
  ) {
    guard !env.docker.engines.isEmpty, signal != "STOP", signal != "CONT", signal != "KILL" else {
      return
    }
    for (host, container, end) in env.docker.foregroundContainers(of: pid) {
      guard let engineIndex = env.docker.engineIndex(on: host) else { continue }
      env.docker.engines[engineIndex].attached.removeAll {
        $0.pid == pid && $0.container == container.id
      }
      var effects: [DockerEffect] = []
      let request: DockerRequest =
        end == .stop
        ? .stop(container.id, DockerStopOptions()) : .kill(container.id, signal: signal)
      _ = env.docker.engines[engineIndex].handle(
        request, from: pid, at: env.now, env.registry, &effects)
      apply(effects, on: host, cause: cause ?? EventID(0), &env)
    }
  }
}
