import Machines

// Selects what `map network` and the Packet scene draw. The `Fabric` is the simulated Linux network:
// all machines with their network namespaces and devices.
extension Overview {
  /// Builds the network map: machines with their devices, pods and containers, and the links
  /// between them.
  ///
  /// - Parameter containers: Docker container names, keyed by network namespace name.
  package init(of fabric: Fabric, containers: [String: String] = [:]) {
    self.init(of: fabric.spaces, in: fabric, containers: containers)
  }

  /// Builds the network map of some of the fabric's namespaces.
  ///
  /// - Parameter isClosed: True to omit the veths that lead to any other namespace.
  package init(
    of spaces: [NetworkNamespace], in fabric: Fabric, containers: [String: String],
    isClosed: Bool = false
  ) {
    let shown = Set(spaces.map(\.id))
    let name = { (space: NetworkNamespace) in containers[space.name] ?? space.name }
    for space in spaces {
      let machine = fabric.machines[space.machine.index]
      let isRoot = machine.namespace == space.id
      var kind: String = containers[space.name] == nil ? "Pod" : "Container"
      if space.netnsName != nil { kind = "netns" }
      var card = Card(isRoot ? "" : kind, space.netnsName ?? name(space), id: name(space))
      card.iconOverride = isRoot ? "Node" : kind
      add(card, in: isRoot ? nil : machine.name)
      for (index, device) in space.devices.enumerated() {
        guard let device, device.kind != .loopback else { continue }
        if isClosed, let peer = device.peer, !shown.contains(peer) { continue }
        add(device, InterfaceID(space.id, index), in: space, fabric, name)
      }
    }
  }

  private mutating func add(
    _ device: Device, _ interface: InterfaceID, in space: NetworkNamespace, _ fabric: Fabric,
    _ name: (NetworkNamespace) -> String
  ) {
    let id = name(space) + "/" + device.name
    var card = Card(device.typeName, device.name, id: id)
    card.iconOverride = "Device"
    let addresses = device.addresses.map { "\($0.cidr)" }
    let isLoose: Bool = space.netnsName == nil && space.isLoose(interface.device)
    card.listing = Card.Listing(
      interface: Card.Interface(addresses: addresses, isDown: !device.isUp, isLoose: isLoose))
    card.state = (addresses + (isLoose ? ["loose"] : []) + (device.isUp ? [] : ["DOWN"]))
      .joined(separator: " ")
    // A bridge holds its ports.
    let bridge = device.port.flatMap { space.devices[$0.bridge]?.name }
    add(card, in: name(space) + (bridge.map { "/" + $0 } ?? ""))
    guard case .veth(let peer) = device.kind,
      let other = fabric.space(peer.namespace).devices[peer.device]
    else { return }
    let far: String = name(fabric.space(peer.namespace)) + "/" + other.name
    links.append(CardGraph.Link(from: id, to: far, kind: .joins))
  }
}

extension Device {
  /// The namespace at the other end of a veth pair.
  var peer: NamespaceID? { if case .veth(let peer) = kind { peer.namespace } else { nil } }

  /// The device type as `ip -d link` shows it, unless the name already says it.
  fileprivate var typeName: String {
    switch kind {
    case .bridge: "bridge"
    case .vxlan: "vxlan"
    case .tun: "tun"
    case .dummy: "dummy"
    case .veth, .loopback: ""
    }
  }
}
