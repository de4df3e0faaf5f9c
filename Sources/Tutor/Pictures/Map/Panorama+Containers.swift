import Cluster
import Narration

extension Panorama {
  /// Adds the workstation's Docker containers, each inside its first network other than the default
  /// bridge.
  package mutating func addContainers(of world: World) {
    guard let engine = world.workstationEngine else { return }
    var docker = Panorama()
    for container in engine.containers {
      var thing = Thing(container)
      let network = container.endpoints.map(\.network).first { $0 != "bridge" }
      if let network {
        let id = "Network " + network
        if !docker.things.contains(where: { $0.id == id }) {
          docker.things.append(Thing(id: id, kind: "Network", name: network))
        }
        thing.parent = id
      }
      docker.things.append(thing)
    }
    // Things on the learner's own machine are listed before the cluster.
    things = docker.things + things
  }
}

extension Panorama.Thing {
  init(_ container: DockerContainer) {
    self.init(id: "Container " + container.id, kind: "Container", name: container.name)
    state = container.state == .exited ? "exited (\(container.exitCode))" : container.state.rawValue
    let ports = container.isRunning ? container.ports.map { "\($0.host)->\($0.container)" } : []
    labels = ([container.createOptions.image] + ports).joined(separator: " ")
  }
}
