import Machines
import Messages
import Wire

// Name and address lookup on Docker networks.
extension DockerState {
  /// The containers of a network on all machines of a swarm.
  func members(
    of network: String, around host: String
  ) -> [(host: String, container: DockerContainer, endpoint: DockerEndpoint)] {
    guard let swarmIndex = swarm(of: host) else { return [] }
    let hosts = swarms[swarmIndex].nodes.filter { !$0.hasLeft }.map(\.host)
    return engines.filter { hosts.contains($0.host) }.flatMap { engine in
      engine.containers.filter(\.isRunning).compactMap { container in
        container.endpoints.first { $0.network == network && !$0.address.isEmpty }
          .map { (engine.host, container, $0) }
      }
    }
  }

  /// Returns the names that a container can resolve: the names, aliases and IDs of the containers
  /// on its user-defined networks.
  private func known(
    to container: DockerContainer, _ engine: DockerEngine
  ) -> [(name: String, address: IPv4Address)] {
    var known: [(name: String, address: IPv4Address)] = []
    for endpoint in engine.networkOwner(of: container).endpoints where endpoint.network != "bridge"
    {
      if engine.networks.contains(where: { $0.name == endpoint.network && $0.vxlanID > 0 }) {
        for other in members(of: endpoint.network, around: engine.host) {
          guard let address = IPv4Address(parsing: other.endpoint.address) else { continue }
          let names = other.container.dnsNames(at: other.endpoint)
          for name in names { known.append((name, address)) }
        }
        continue
      }
      for other in engine.containers where other.isRunning {
        guard let otherEndpoint = other.endpoints.first(where: { $0.network == endpoint.network }),
          let address = IPv4Address(parsing: otherEndpoint.address)
        else { continue }
        for name in other.dnsNames(at: otherEndpoint) { known.append((name, address)) }
      }
    }
    return known
  }

  /// Resolves a name for a Docker container. Returns nil if `place` is not one.
  package func addresses(of name: String, from place: ProcessContext.Place) -> [String]? {
    guard case .container(let host, "", let id) = place, let engine = engine(on: host),
      let index = engine.container(id)
    else { return nil }
    return known(to: engine.containers[index], engine).filter { $0.name == name }
      .map { "\($0.address)" }
  }

  /// The note for a command that shows the address of a Swarm service.
  package func virtualIPNote(for arguments: [String], at place: ProcessContext.Place) -> Limitation?
  {
    guard !swarms.isEmpty, let tool = arguments.first?.split(separator: "/").last,
      ["nslookup", "dig", "host", "getent", "ping"].contains(tool),
      let service = arguments.dropFirst().first(where: {
        addresses(of: "tasks." + $0, from: place)?.isEmpty == false
      })
    else { return nil }
    return NetworkToolLimitations.swarm["SERVICE", shownAs: service]
  }

  /// The source address that a container sees when docker-proxy accepted the connection; nil for a direct one.
  package func proxyAddress(acceptedOn machine: String, for place: ProcessContext.Place) -> String?
  {
    guard case .container(machine, "", let id) = place, let engine = engine(on: machine),
      let index = engine.container(id)
    else { return nil }
    return engine.externalEndpoint(of: engine.networkOwner(of: engine.containers[index]))
      .flatMap { $0.gateway.isEmpty ? nil : $0.gateway }
  }

  /// Docker's name server at 127.0.0.11.
  func nameServer(for container: DockerContainer, _ engine: DockerEngine)
    -> SocketService
  {
    let names = known(to: container, engine)
    let isForwarding = engine.externalEndpoint(of: container) != nil
    return SocketService("docker-dns") { request in
      guard let question = try? DNS.Message(parsing: request.bytes) else { return nil }
      let records = names.filter { $0.name == question.name }
        .map { DNS.Record(question.name, .address($0.address)) }
      if records.isEmpty, !isForwarding {
        return (question.answer([], code: .serverFailure).bytes, false)
      }
      guard !records.isEmpty else { return (ClusterNames.forwarded(question).bytes, false) }
      return (question.answer(records: question.type == DNS.address ? records : []).bytes, false)
    }
  }
}
