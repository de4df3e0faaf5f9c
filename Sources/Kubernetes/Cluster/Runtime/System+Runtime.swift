import Simulation

extension System {
  /// Removes all pod sandboxes and containers from the machine's runtime (`kubeadm reset`).
  package mutating func clearRuntime() throws(Halt) {
    guard case .host(let name) = context.place else { return }
    _ = try perform(.clearRuntime(host: name))
  }

  /// Lists the sandboxes, containers and images of this machine's runtime.
  package mutating func runtimeListing() -> RuntimeListing {
    guard case .host(let node) = context.place else { return RuntimeListing() }
    return runtimeListing(of: node)
  }

  /// Lists the sandboxes, containers and images of a node's runtime.
  package mutating func runtimeListing(of node: String) -> RuntimeListing {
    let world = world
    let answer = tape.perform(at: { .runtime(world.runtimeListing(of: node)) })
    if case .runtime(let listing) = answer { return listing }
    return RuntimeListing()
  }

  /// Stops a container. Its kubelet or dockerd decides whether to restart it.
  package mutating func stop(container place: ProcessContext.Place) throws(Halt) {
    _ = try perform(.stopContainer(place))
  }
}
