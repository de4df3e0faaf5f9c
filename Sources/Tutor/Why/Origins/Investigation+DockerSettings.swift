import Cluster
import Docker

extension Investigation {
  /// The flag, Compose line or Dockerfile line behind a setting of a Docker container.
  func dockerOrigin(of setting: Setting, in container: Place) -> Origin? {
    // A container without a pod is a Docker container, and its name is its ID.
    guard case .container(node: let host, pod: "", name: let id) = container,
      let engine = world.docker.engine(on: host),
      let found = engine.recentContainers.first(where: { $0.id == id })
    else { return nil }
    return ContainerSources(found, on: engine).origin(of: setting)
  }
}
