import Resources
import Simulation
import Store
import Tree

// A container's complete environment, which depends on the Services in the store.
extension ContainerEnvironment {
  /// Returns a container's variables. In increasing precedence, they come from the image, the
  /// Services and the pod's spec.
  package static func all(of view: ContainerView, _ store: Store) -> StringMap {
    let user: Int64 = ContainerIdentity(view.spec, view.pod.spec, view.image).user
    var result: StringMap = [
      "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
      "HOSTNAME": view.hostName, "HOME": view.image?.account(user).home ?? "/root",
    ]
    if let image = view.image { result = result.merging(image.environment) }
    return result.merging(kubeletVariables(of: view, store))
  }

  /// The variables that the kubelet sets: those of the Services, overridden by those of the pod's
  /// spec.
  private static func kubeletVariables(of view: ContainerView, _ store: Store) -> StringMap {
    // Only the Services that existed when the container started count.
    let started = view.worker[container: view.spec.name]?.startedAt.map { Time($0) }
    let services = ServiceVariables.variables(of: view.pod, services(until: started, store))
    return services.merging(
      variables(of: view, services: services))
  }

  /// Expands `$(NAME)` in a shell-quoted command line, as the kubelet does before it calls the
  /// runtime (`ExpandContainerCommandAndArgs`).
  ///
  /// Values are escaped for use inside single quotes. A probe can refer only to variables that have
  /// a literal value in the spec.
  package static func expandedLine(
    _ line: String, isProbe: Bool, _ store: Store, container: () -> ContainerView?
  ) -> String {
    guard line.contains("$("), let view = container() else {
      return line.contains("$$") ? expanded(line) { _ in nil } : line
    }
    let known: StringMap =
      isProbe
      ? StringMap(view.spec.env.filter(\.valueFrom.isNull).map { ($0.name, $0.value) })
      : kubeletVariables(of: view, store)
    return expanded(line) {
      known[$0]?.replacing("'", with: "'\\''")
    }
  }

  private static func services(until time: Time?, _ store: Store) -> [Object<Service>] {
    store.tables[Catalog.services].sorted().compactMap { $0 as? Object<Service> }.filter {
      guard let time, let created = $0.metadata.creationTimestamp else { return true }
      return created <= time
    }
  }
}
