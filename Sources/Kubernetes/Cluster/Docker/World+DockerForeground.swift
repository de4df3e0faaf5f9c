import Resources
import Simulation

// Containers that have somebody's terminal: `docker run` without `-d`, `docker compose up`.
extension World {
  private func foregroundContainers(
    of pid: Int
  ) -> [(host: String, container: DockerContainer, end: DockerAttachmentEnd)] {
    dockers.flatMap { engine in
      engine.attached.filter { $0.pid == pid }.compactMap { one in
        engine.containers.first { $0.id == one.container && $0.isRunning }
          .map { (engine.host, $0, one.end) }
      }
    }
  }

  /// True when a program shows the output of running containers, and would end with them.
  package func showsContainers(_ pid: Int) -> Bool {
    !dockers.isEmpty && !foregroundContainers(of: pid).isEmpty
  }

  /// True when a program is attached to containers with no end in sight: a user would wait until Ctrl-C.
  package func isHeldByContainers(_ pid: Int, patience: Milliseconds) -> Bool {
    guard !dockers.isEmpty, isWatching(pid) else { return false }
    let starts = foregroundContainers(of: pid).compactMap(\.container.startedAt)
    guard let first = starts.min() else { return false }
    return isSettled && !hasWorkAhead || now - first > patience
  }

  /// A signal for such a program is one for its containers.
  mutating func passOn(_ signal: String, from pid: Int, cause: EventID?) {
    guard !dockers.isEmpty, signal != "STOP", signal != "CONT", signal != "KILL" else { return }
    for (host, container, end) in foregroundContainers(of: pid) {
      guard let place = dockers.firstIndex(where: { $0.host == host }) else { continue }
      dockers[place].attached.removeAll { $0.pid == pid && $0.container == container.id }
      var effects: [DockerEffect] = []
      let request: DockerRequest =
        end == .stop
        ? .stop(container.id, DockerEnding()) : .kill(container.id, signal: signal)
      _ = dockers[place].handle(request, from: pid, at: now, registry, &effects)
      apply(effects, on: host, cause: cause ?? EventID(0))
    }
  }
}
