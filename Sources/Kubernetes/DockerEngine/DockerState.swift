/// The Docker engines of all machines, and the swarms that they have formed.
package struct DockerState: Sendable {
  /// The workstation's engine is added on its first request.
  package var engines: [DockerEngine] = []
  var swarms: [Swarm] = []

  func engineIndex(on host: String) -> Int? { engines.firstIndex { $0.host == host } }

  package func engine(on host: String) -> DockerEngine? {
    engines.first { $0.host == host }
  }

  /// True if Docker is installed on a machine: always on the workstation, and elsewhere if the
  /// world has given the machine an engine.
  package func isInstalled(on host: String) -> Bool {
    host == Place.workstationName || engines.contains { $0.host == host }
  }

  /// Returns the index of the swarm that a machine belongs to.
  func swarm(of host: String) -> Int? {
    swarms.firstIndex { $0.nodes.contains { $0.host == host && !$0.hasLeft } }
  }

  package func foregroundContainers(
    of pid: Int
  ) -> [(host: String, container: DockerContainer, end: DockerAttachmentEnd)] {
    engines.flatMap { engine in
      engine.attached.filter { $0.pid == pid }.compactMap { client in
        engine.containers.first { $0.id == client.container && $0.isRunning }
          .map { (engine.host, $0, client.end) }
      }
    }
  }

  package init() {}
}
