import Resources
import Simulation
import Wire

extension DockerEngine {
  package func network(_ name: String) -> Int? {
    let resolved = name == "default" ? "bridge" : name
    return networks.firstIndex { $0.name == resolved || $0.id == resolved }
      ?? networks.firstIndex { resolved.count >= 3 && $0.id.hasPrefix(resolved) }
  }

  mutating func handleNetworks(
    _ request: DockerRequest, at now: Instant, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    switch request {
    case .createNetwork(let name, let subnet, let gateway, let isInternal, let labels, let range):
      return makeNetwork(name, subnet, gateway, isInternal, labels, pool: range, at: now, &effects)
    case .removeNetwork(let name): return removeNetwork(name, &effects)
    case .connect(let network, let container, let aliases, let address):
      let endpoint = DockerEndpoint(network: network, aliases: aliases, staticAddress: address)
      return connect(container, endpoint, &effects)
    case .disconnect(let network, let container):
      return disconnect(container, from: network, &effects)
    case .pruneNetworks(let rule):
      let unused = networks.filter { network in
        !network.isPredefined && network.driver != "overlay"
          && rule.matches(network.labels, created: network.created.unixSeconds)
          && !containers.contains {
            $0.isRunning && $0.endpoints.contains { $0.network == network.name }
          }
      }
      for network in unused { effects.append(.removeNetwork(network)) }
      networks.removeAll { network in unused.contains { $0.id == network.id } }
      return .networks(unused)
    default: return .networks(networks)
    }
  }

  private mutating func makeNetwork(
    _ name: String, _ subnet: String, _ gateway: String, _ isInternal: Bool, _ labels: StringMap,
    pool: String = "", at now: Instant, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    if networks.contains(where: { $0.name == name && $0.isPredefined }) {
      return .failure(403, "operation is not permitted on predefined \(name) network")
    }
    if networks.contains(where: { $0.name == name }) {
      return .failure(409, "network with name \(name) already exists")
    }
    var network = DockerNetwork(id: random.hexadecimal(words: 4), name: name, driver: "bridge")
    let range: CIDR
    if subnet.isEmpty {
      guard let free = freeSubnet() else {
        return .failure(
          400, "all predefined address pools have been fully subnetted")
      }
      range = free
    } else {
      guard let requested = CIDR(parsing: subnet) else {
        return .failure(400, "invalid subnet \(subnet): invalid CIDR block notation")
      }
      let prefix = "invalid network config:\n"
      guard requested == requested.network else {
        return .failure(400, prefix + "invalid subnet \(subnet): it should be \(requested.network)")
      }
      if !gateway.isEmpty, IPv4Address(parsing: gateway).map(requested.contains) != true {
        return .failure(
          400,
          prefix
            + "invalid gateway \(gateway): parent subnet \(subnet) doesn't contain this address")
      }
      if !pool.isEmpty, CIDR(parsing: pool).map(requested.contains) != true {
        return .failure(
          400, prefix + "invalid ip-range \(pool): parent subnet \(subnet) doesn't contain ip-range"
        )
      }
      let overlaps = networks.compactMap { CIDR(parsing: $0.subnet) }.contains {
        $0.contains(requested.address) || requested.contains($0.address)
      }
      if overlaps {
        return .failure(
          403, "invalid pool request: Pool overlaps with other one on this address space")
      }
      range = requested
    }
    network.subnet = range.network.description
    network.hasConfiguredSubnet = !subnet.isEmpty
    network.range = pool
    // Like any other address, the gateway's is the first free one of the range.
    let first = max(range.host(1), CIDR(parsing: pool)?.network.address ?? .any)
    network.gateway = gateway.isEmpty ? first.description : gateway
    network.isInternal = isInternal
    network.labels = labels
    network.created = now
    networks.append(network)
    effects.append(.makeNetwork(network))
    return .text(network.id)
  }

  /// Returns the first unused default address pool: 172.18.0.0/16 through 172.31.0.0/16, then the
  /// /20 blocks of 192.168.0.0/16.
  private func freeSubnet() -> CIDR? {
    let taken = networks.compactMap { CIDR(parsing: $0.subnet) }
    let pools =
      (18...31).map { "172.\($0).0.0/16" } + (0..<16).map { "192.168.\($0 * 16).0/20" }
    return pools.compactMap { CIDR(parsing: $0) }.first { range in
      !taken.contains { $0.contains(range.address) || range.contains($0.address) }
    }
  }

  private mutating func removeNetwork(
    _ name: String, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    guard let containerIndex = network(name) else {
      return .failure(404, "network \(name) not found")
    }
    let network = networks[containerIndex]
    if network.isPredefined {
      return .failure(403, "\(network.name) is a pre-defined network and cannot be removed")
    }
    let users = containers.filter { container in
      container.isRunning && container.endpoints.contains { $0.network == network.name }
    }
    if !users.isEmpty {
      let list = users.map { "name:\"\($0.name)\" id:\"\($0.shortID)\"" }.joined(separator: ", ")
      return .failure(
        403,
        "error while removing network: network \(network.name) has active endpoints (\(list))",
        .inUse("network", name, by: users[0]))
    }
    networks.remove(at: containerIndex)
    effects.append(.removeNetwork(network))
    return .text(name)
  }

  private mutating func connect(
    _ container: String, _ requested: DockerEndpoint, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    let name = requested.network
    guard let net = network(name) else { return .failure(404, "network \(name) not found") }
    guard let containerIndex = self.container(container) else { return Self.missing(container) }
    if containers[containerIndex].endpoints.contains(where: { $0.network == networks[net].name }) {
      return .failure(
        403,
        "endpoint with name \(containers[containerIndex].name) already exists in network \(networks[net].name)"
      )
    }
    if containers[containerIndex].usesHostNetwork || containers[containerIndex].networkOwner != nil
    {
      return .failure(
        400,
        "container sharing network namespace with another container or host cannot be connected to any other network"
      )
    }
    if networks[net].name == "host" {
      return .failure(
        403,
        "cannot connect container to host network - container must be created in host network mode")
    }
    if containers[containerIndex].isOnNoneNetwork || networks[net].name == "none" {
      return .failure(
        400,
        "container cannot be connected to multiple networks with one of the networks in private (none) mode"
      )
    }
    if let problem = Self.problem(of: requested, in: networks[net]) {
      return .failure(400, problem)
    }
    var endpoint = requested
    endpoint.network = networks[net].name
    containers[containerIndex].endpoints.append(endpoint)
    if containers[containerIndex].isRunning {
      let last = containers[containerIndex].endpoints.count - 1
      if let problem = assignAddress(containerIndex, last) {
        containers[containerIndex].endpoints.removeLast()
        return problem
      }
      effects.append(
        .connect(containers[containerIndex], containers[containerIndex].endpoints[last]))
    }
    return .done
  }

  private mutating func disconnect(
    _ container: String, from name: String, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    guard let net = network(name) else { return .failure(404, "network \(name) not found") }
    guard let containerIndex = self.container(container) else { return Self.missing(container) }
    if networks[net].name == "none", containers[containerIndex].isOnNoneNetwork {
      containers[containerIndex].isOnNoneNetwork = false
      return .done
    }
    guard
      let endpointIndex = containers[containerIndex].endpoints.firstIndex(where: {
        $0.network == networks[net].name
      })
    else {
      return .failure(
        403,
        "container \(containers[containerIndex].id) is not connected to network \(networks[net].name)"
      )
    }
    let endpoint = containers[containerIndex].endpoints.remove(at: endpointIndex)
    if containers[containerIndex].isRunning {
      effects.append(.disconnect(containers[containerIndex], endpoint))
    }
    return .done
  }

  /// moby's `validateEndpointSettings`.
  static func problem(of endpoint: DockerEndpoint, in network: DockerNetwork) -> String? {
    let prefix = "invalid endpoint settings:\n"
    if network.isPredefined, !endpoint.aliases.isEmpty {
      return prefix + "network-scoped aliases are only supported for user-defined networks"
    }
    let text = endpoint.staticAddress
    if text.isEmpty { return nil }
    if network.isPredefined {
      return prefix + "user specified IP address is supported on user defined networks only"
    }
    guard let address = IPv4Address(parsing: text) else {
      return prefix + "invalid IPv4 address: \(text)"
    }
    guard network.hasConfiguredSubnet || network.vxlanID > 0 else {
      return prefix
        + "user specified IP address is supported only when connecting to networks with user configured subnets"
    }
    return CIDR(parsing: network.subnet)?.contains(address) == true
      ? nil : prefix + "no configured subnet or ip-range contain the IP address \(text)"
  }

  /// The first endpoint that is not on an internal network. It carries the published ports.
  func externalEndpoint(of container: DockerContainer) -> DockerEndpoint? {
    container.endpoints.first { endpoint in
      networks.contains { $0.name == endpoint.network && !$0.isInternal }
    }
  }

  /// The container that has the endpoints of a container's network namespace.
  package func networkOwner(of container: DockerContainer) -> DockerContainer {
    container.networkOwner.flatMap { id in containers.first { $0.id == id } } ?? container
  }

  /// Assigns an endpoint its static address, or else the network's first free one. Returns the
  /// error, if any.
  mutating func assignAddress(_ containerIndex: Int, _ endpoint: Int) -> DockerResponse? {
    let staticAddress = containers[containerIndex].endpoints[endpoint].staticAddress
    let name = containers[containerIndex].endpoints[endpoint].network
    guard let network = networks.first(where: { $0.name == name }),
      let range = CIDR(parsing: network.subnet)
    else { return nil }
    let taken =
      [network.gateway]
      + containers.filter(\.isRunning).flatMap(\.endpoints).filter { $0.network == name }
      .map(\.address)
    var address = staticAddress
    if staticAddress.isEmpty {
      let pool = CIDR(parsing: network.range)?.network ?? range
      let size = min(pool.broadcast.bits &+ 1, range.broadcast.bits) &- range.address.bits
      // Each engine on an overlay network starts at a different offset, so that their addresses do
      // not collide.
      var host = max(pool.address.bits &- range.address.bits, 1)
      if network.swarmNodeIndex > 0 { host = 2 + UInt32(network.swarmNodeIndex % 16) * 15 }
      while host < size, taken.contains(range.host(host).description) { host += 1 }
      guard host < size else {
        return .failure(500, "no available IPv4 addresses on this network's address pools: \(name)")
      }
      address = range.host(host).description
    } else if taken.contains(staticAddress) {
      return .failure(403, "Address already in use")
    }
    containers[containerIndex].endpoints[endpoint].address = address
    containers[containerIndex].endpoints[endpoint].gateway = network.gateway
    containers[containerIndex].endpoints[endpoint].prefixLength = range.length
    // A random, locally administered address, as in Docker 28.
    let mac = random.next() & 0xFCFF_FFFF_FFFF | 0x0200_0000_0000
    containers[containerIndex].endpoints[endpoint].mac = MACAddress(mac).description
    return nil
  }
}

extension DockerEngine {
  /// The bridge through which a swarm's containers reach the outside.
  static let gateway = "docker_gwbridge"

  /// Creates the networks that an engine gets when it joins a swarm.
  mutating func enterSwarm(at now: Instant, _ effects: inout [DockerEffect]) {
    var ingress = DockerNetwork(
      id: random.hexadecimal(words: 4), name: "ingress", driver: "overlay")
    ingress.scope = "swarm"
    ingress.created = now
    networks.append(ingress)
    if network(Self.gateway) == nil {
      _ = makeNetwork(Self.gateway, "", "", false, StringMap(), at: now, &effects)
    }
  }

  /// Removes the task containers and overlay networks of an engine that leaves a swarm.
  mutating func leaveSwarm(
    at now: Instant, _ registry: ImageRegistry, _ effects: inout [DockerEffect]
  ) {
    for container in containers
    where container.configuration.labels["com.docker.swarm.task.id"] != nil {
      _ = handle(
        .remove(container.id, force: true, volumes: true), from: -1, at: now, registry, &effects)
    }
    networks.removeAll { $0.driver == "overlay" }
  }
}
