import Hashing
import Machines
import Resources
import Simulation
import Tree
import Wire

// The networks of engines, made of what Linux has: bridges, veth pairs, and rules of iptables.
extension World {
  static func networkName(of container: DockerContainer) -> String { "docker/" + container.id }

  /// Seven digits that tell a device from others.
  private static func digest(_ text: String) -> String { String(SHA256.hex(of: text).prefix(7)) }

  /// The machine of an engine on the LAN, with its bridge docker0, made when its first container starts.
  mutating func machine(of host: String, cause: EventID?) -> MachineID? {
    materialiseNetwork()
    if let machine = network?.fabric.machine(named: host), hasBridge("docker0", machine) {
      return machine
    }
    joinLAN(host, cause: cause)
    guard let engine = dockerEngine(on: host) else { return nil }
    for network in engine.networks where !network.subnet.isEmpty {
      makeBridge(network, on: host, cause: cause)
    }
    return network?.fabric.machine(named: host)
  }

  private func hasBridge(_ name: String, _ machine: MachineID) -> Bool {
    guard let fabric = network?.fabric else { return false }
    return fabric.space(fabric.machines[machine.index].namespace).device(named: name) != nil
  }

  /// Does something to a machine's own network.
  private mutating func change(
    _ host: String, cause: EventID?, _ work: (inout Fabric, NamespaceID) -> Void
  ) {
    guard let machine = network?.fabric.machine(named: host) else { return }
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { work(&$0, $0.machines[machine.index].namespace) }
    }
  }

  mutating func makeBridge(_ network: DockerNetwork, on host: String, cause: EventID?) {
    guard let subnet = CIDR(parsing: network.subnet),
      let gateway = IPv4Address(parsing: network.gateway)
    else { return }
    change(host, cause: cause) { fabric, here in
      guard fabric.space(here).device(named: network.bridge) == nil else { return }
      var device = Device(
        network.bridge, .bridge, mac: MACAddress(0x0242_0000_0000 | UInt64(gateway.bits)), mtu: 1500
      )
      device.isUp = true
      device.bridge = Device.Bridge(isMTUSet: true)
      _ = fabric.addDevice(device, in: here)
      _ = fabric.apply(
        .addAddress(CIDR(gateway, subnet.length), network.bridge, .universe), in: here)
      if network.tunnel > 0 {
        fabric.addTunnel(
          Self.tunnelName(network.tunnel), number: network.tunnel, to: network.bridge, in: here)
      }
    }
    publish(on: host, cause: cause)
  }

  mutating func removeBridge(_ network: DockerNetwork, on host: String, cause: EventID?) {
    change(host, cause: cause) { fabric, here in
      _ = fabric.apply(.deleteDevice(network.bridge), in: here)
      if network.tunnel > 0 {
        _ = fabric.apply(.deleteDevice(Self.tunnelName(network.tunnel)), in: here)
      }
    }
    publish(on: host, cause: cause)
  }

  /// Connects a running container to a network: a veth pair whose end on the machine is a port of the bridge.
  mutating func plug(
    _ container: DockerContainer, _ endpoint: DockerEndpoint, on host: String, cause: EventID?
  ) {
    guard let machine = machine(of: host, cause: cause),
      let network = dockerEngine(on: host)?.networks.first(where: { $0.name == endpoint.network }),
      let address = IPv4Address(parsing: endpoint.address),
      let mac = MACAddress(parsing: endpoint.mac)
    else { return }
    let name = Self.networkName(of: container)
    let end = "veth" + Self.digest(container.id + endpoint.network)
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        let here = fabric.machines[machine.index].namespace
        let space = fabric.namespace(named: name) ?? fabric.addNamespace(name, on: machine)
        let number = fabric.space(space).devices.count - 1
        // Tunnelled packets need room for the tunnel's headers.
        let mtu = network.tunnel > 0 ? 1450 : 1500
        var outer = Device(end, .dummy, mac: MACAddress(mac.bits ^ 0x4000_0000), mtu: mtu)
        var inner = Device("eth\(number)", .dummy, mac: mac, mtu: mtu)
        outer.isUp = true
        inner.isUp = true
        fabric.link(outer, in: here, inner, in: space)
        if let index = fabric.space(here).device(named: end),
          let bridge = fabric.space(here).device(named: network.bridge)
        {
          fabric.enslave(index, to: bridge, here)
        }
        _ = fabric.apply(
          .addAddress(CIDR(address, endpoint.prefixLength), "eth\(number)", .universe), in: space)
        if number == 0, let gateway = IPv4Address(parsing: endpoint.gateway), !network.isInternal,
          let device = fabric.space(space).device(named: "eth0")
        {
          _ = fabric.apply(
            .addRoute(Route(.everything, via: gateway, device: device), .replace), in: space)
        }
      }
    }
  }

  mutating func unplug(
    _ container: DockerContainer, _ endpoint: DockerEndpoint, on host: String, cause: EventID?
  ) {
    let end = "veth" + Self.digest(container.id + endpoint.network)
    change(host, cause: cause) { fabric, here in _ = fabric.apply(.deleteDevice(end), in: here) }
  }

  /// Writes the machine's rules anew: addresses of containers are hidden behind it, and published ports lead to them.
  mutating func publish(on host: String, cause: EventID?) {
    guard let engine = dockerEngine(on: host), let machine = network?.fabric.machine(named: host),
      let tool = HostTools.find("iptables-restore")
    else { return }
    let text = DockerRules.text(engine)
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        let here = fabric.machines[machine.index].namespace
        let id = fabric.start(tool, arguments: ["iptables-restore"], input: text, in: here)
        fabric.reap(id)
      }
    }
    serveDocker(on: host, cause: cause)
  }
}

extension World {
  /// Lets what runs in containers be reached: its own ports in each, and docker-proxy's on the machine.
  mutating func serveDocker(on host: String, cause: EventID?) {
    guard let engine = dockerEngine(on: host), network?.fabric.machine(named: host) != nil else {
      return
    }
    var outer: [PodService] = []
    // Containers on the same networks know the same names.
    var names: [[String]: Machines.Service] = [:]
    for container in engine.containers where container.isRunning {
      let place = Self.place(of: container.id, on: host)
      var inner = servers(at: place).flatMap { server in
        server.ports.map { PodService($0, Machines.Service(answeredOutside: server.name)) }
      }
      let networks = container.endpoints.map(\.network)
      let known = names[networks] ?? self.names(on: container, engine)
      names[networks] = known
      inner.append(PodService(DNS.port, known, kind: .udp))
      let (services, name) = (inner, Self.networkName(of: container))
      change(cause: cause) { fabric, now, out in
        fabric.within(now, &out) { fabric in
          // It answers from the names of the moment.
          if let space = fabric.namespace(named: name) { fabric.stopServing(DNS.port, in: space) }
          fabric.setServices(services, of: name)
        }
      }
      outer += container.ports.map {
        PodService($0.host, Machines.Service(answeredOutside: "docker-proxy"))
      }
    }
    outer += swarmPorts(on: host).map {
      PodService($0, Machines.Service(answeredOutside: "dockerd"))
    }
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { $0.setServices(outer, of: host) }
    }
  }

  /// The names that a container can look up: on networks that users made, other containers' names, aliases and IDs.
  private func known(
    to container: DockerContainer, _ engine: DockerEngine
  ) -> [(name: String, address: IPv4Address)] {
    var known: [(name: String, address: IPv4Address)] = []
    for endpoint in container.endpoints where endpoint.network != "bridge" {
      if engine.networks.contains(where: { $0.name == endpoint.network && $0.tunnel > 0 }) {
        for other in members(of: endpoint.network, around: engine.host) {
          guard let address = IPv4Address(parsing: other.endpoint.address) else { continue }
          let names = [other.container.name, other.container.shortID] + other.endpoint.aliases
          for name in names { known.append((name, address)) }
        }
        continue
      }
      for other in engine.containers where other.isRunning {
        guard let own = other.endpoints.first(where: { $0.network == endpoint.network }),
          let address = IPv4Address(parsing: own.address)
        else { continue }
        for name in [other.name, other.shortID] + own.aliases { known.append((name, address)) }
      }
    }
    return known
  }

  /// The addresses of a name for a container of Docker; nil at other places.
  func dockerAddresses(of name: String, from place: ProcessContext.Place) -> [String]? {
    guard case .container(let host, "", let id) = place, let engine = dockerEngine(on: host),
      let index = engine.container(id)
    else { return nil }
    return known(to: engine.containers[index], engine).filter { $0.name == name }
      .map { "\($0.address)" }
  }

  /// The container of Docker that has an address, as another one on its machine sees it.
  func dockerPlace(
    at address: String, from place: ProcessContext.Place
  ) -> ProcessContext.Place? {
    guard case .container(let host, "", _) = place, let engine = dockerEngine(on: host) else {
      return nil
    }
    if address.hasPrefix("127.") { return place }
    for network in engine.networks where network.tunnel > 0 {
      if let other = members(of: network.name, around: host).first(where: {
        $0.endpoint.address == address
      }) {
        return Self.place(of: other.container.id, on: other.host)
      }
    }
    return engine.containers.first { container in
      container.isRunning && container.endpoints.contains { $0.address == address }
    }.map { Self.place(of: $0.id, on: host) }
  }

  /// Docker's name server at 127.0.0.11.
  private func names(on container: DockerContainer, _ engine: DockerEngine)
    -> Machines.Service
  {
    let names = known(to: container, engine)
    return Machines.Service("docker-dns") { request in
      guard let question = try? DNS.Message(parsing: request.bytes) else { return nil }
      let records = names.filter { $0.name == question.name }
        .map { DNS.Record(question.name, .address($0.address)) }
      guard !records.isEmpty else { return (ClusterNames.forwarded(question).bytes, false) }
      return (question.answer(records: question.type == DNS.address ? records : []).bytes, false)
    }
  }

  /// The container that a question of the network is for, with its own port: that of a container, or a published one.
  func dockerTarget(
    host: String, port: UInt16, turn: Int
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    for engine in dockers {
      for container in engine.containers where container.isRunning {
        if host == Self.networkName(of: container) {
          return (Self.place(of: container.id, on: engine.host), port)
        }
        if host == engine.host, let own = container.ports.first(where: { $0.host == port }) {
          return (Self.place(of: container.id, on: engine.host), own.container)
        }
      }
    }
    return swarmTarget(host: host, port: port, turn: turn)
  }
}

/// The chains that dockerd writes (libnetwork's bridge driver).
enum DockerRules {
  static func text(_ engine: DockerEngine) -> String {
    let networks = engine.networks.filter { !$0.subnet.isEmpty }
    var nat = [
      "*nat", ":PREROUTING ACCEPT [0:0]", ":INPUT ACCEPT [0:0]", ":OUTPUT ACCEPT [0:0]",
      ":POSTROUTING ACCEPT [0:0]", ":DOCKER - [0:0]",
      "-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER",
      "-A OUTPUT ! -d 127.0.0.0/8 -m addrtype --dst-type LOCAL -j DOCKER",
    ]
    for network in networks where !network.isInternal && network.tunnel == 0 {
      nat.append("-A POSTROUTING -s \(network.subnet) ! -o \(network.bridge) -j MASQUERADE")
    }
    for container in engine.containers where container.isRunning {
      guard let endpoint = container.endpoints.first(where: { !$0.address.isEmpty }),
        let bridge = networks.first(where: { $0.name == endpoint.network })?.bridge
      else { continue }
      for port in container.ports {
        let place =
          port.address.isEmpty || port.address == "0.0.0.0" ? "" : "-d \(port.address)/32 "
        nat.append(
          "-A DOCKER \(place)! -i \(bridge) -p \(port.transport) -m \(port.transport) --dport \(port.host) -j DNAT --to-destination \(endpoint.address):\(port.container)"
        )
      }
    }
    // Networks are kept apart from each other, whatever the machine forwards.
    var filter = [
      "*filter", ":INPUT ACCEPT [0:0]", ":FORWARD ACCEPT [0:0]", ":OUTPUT ACCEPT [0:0]",
      ":DOCKER-ISOLATION-STAGE-1 - [0:0]", ":DOCKER-ISOLATION-STAGE-2 - [0:0]",
      "-A FORWARD -j DOCKER-ISOLATION-STAGE-1",
    ]
    for network in networks {
      filter.append(
        "-A DOCKER-ISOLATION-STAGE-1 -i \(network.bridge) ! -o \(network.bridge) -j DOCKER-ISOLATION-STAGE-2"
      )
    }
    filter.append("-A DOCKER-ISOLATION-STAGE-1 -j RETURN")
    for network in networks {
      filter.append("-A DOCKER-ISOLATION-STAGE-2 -o \(network.bridge) -j DROP")
    }
    filter.append("-A DOCKER-ISOLATION-STAGE-2 -j RETURN")
    return (nat + ["COMMIT"] + filter + ["COMMIT"]).joined(separator: "\n") + "\n"
  }
}
