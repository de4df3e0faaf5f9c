// Finds the container behind an address and port, without sending packets.
extension DockerState {
  /// Returns the server that a Docker container's connection reaches. Returns nil if there is none,
  /// or if `place` is not a Docker container.
  package func listener(
    on address: String, port: UInt16, from place: ProcessContext.Place,
    servers: (ProcessContext.Place) -> [RunningServer]
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    guard case .container(let host, "", let id) = place, let engine = engine(on: host),
      let index = engine.container(id)
    else { return nil }
    let client = engine.networkOwner(of: engine.containers[index])
    var target: DockerEngine? = engine
    var namespace: String = host
    if address.hasPrefix("127.") {
      if !client.usesHostNetwork { namespace = client.networkNamespace }
    } else if let (machine, other) = peer(of: client, at: address, engine) {
      target = self.engine(on: machine)
      namespace = other.networkNamespace
    } else if !engine.networks.contains(where: { $0.gateway == address })
      || !client.usesHostNetwork && engine.externalEndpoint(of: client) == nil
    {
      return nil
    }
    guard let found = target?.listener(in: namespace, port: port, servers: servers) else {
      return nil
    }
    // docker-proxy connects to the container's eth0, wherever the client connected to.
    let published = engine.containers.flatMap(\.ports).first {
      namespace == host && $0.host == port
    }
    if published?.address.hasPrefix("127.") == true, !address.hasPrefix("127.") { return nil }
    let seen = published == nil ? address : DockerEngine.defaultGateway
    return servers(found.place).contains { $0.accepts(found.port, at: seen) } ? found : nil
  }

  /// The running container that has an address on one of a container's networks.
  private func peer(
    of container: DockerContainer, at address: String, _ engine: DockerEngine
  ) -> (host: String, container: DockerContainer)? {
    for network in engine.networks
    where container.usesHostNetwork
      || container.endpoints.contains(where: { $0.network == network.name })
    {
      if network.vxlanID > 0,
        let other = members(of: network.name, around: engine.host).first(where: {
          $0.endpoint.address == address
        })
      {
        return (other.host, other.container)
      }
      if let other = engine.containers.first(where: { other in
        other.isRunning
          && other.endpoints.contains { $0.network == network.name && $0.address == address }
      }) {
        return (engine.host, other)
      }
    }
    return nil
  }
}

extension DockerEngine {
  /// The container that serves a port of a network namespace: a container's, or the machine's.
  func listener(
    in namespace: String, port: UInt16, servers: (ProcessContext.Place) -> [RunningServer]
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    let running = containers.filter(\.isRunning)
    var members = running.filter { $0.networkNamespace == namespace }
    var port = port
    var isPublished = false
    if namespace == host {
      members = running.filter { networkOwner(of: $0).usesHostNetwork }
      for container in running {
        guard
          let published = container.ports.first(where: { $0.host == port && $0.transport == "tcp" })
        else { continue }
        members = running.filter { $0.networkNamespace == container.networkNamespace }
        port = published.container
        isPublished = true
        break
      }
    }
    let places = members.map { Place(container: $0.id, on: host) }
    let listening = places.first(serving: port, servers)
    return (listening ?? (namespace != host || isPublished ? places.first : nil)).map { ($0, port) }
  }
}
