import Machines

// Builds the `Panorama` that `map network` draws, in which each box is a `Thing` and each link a
// `Tie`. The `Fabric` is the simulated Linux network: all machines with their network namespaces
// and devices.
extension Panorama {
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
      things.append(
        Thing(
          id: name(space), kind: isRoot ? "" : kind, name: space.netnsName ?? name(space),
          parent: isRoot ? nil : machine.name))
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
    var thing = Thing(id: id, kind: device.typeName, name: device.name)
    let addresses = device.addresses.map { "\($0.cidr)" }
    let isLoose: Bool = space.netnsName == nil && space.isLoose(interface.device)
    thing.interface = Interface(addresses: addresses, isDown: !device.isUp, isLoose: isLoose)
    thing.state = (addresses + (isLoose ? ["loose"] : []) + (device.isUp ? [] : ["DOWN"]))
      .joined(separator: " ")
    // A bridge holds its ports.
    let bridge = device.port.flatMap { space.devices[$0.bridge]?.name }
    thing.parent = name(space) + (bridge.map { "/" + $0 } ?? "")
    things.append(thing)
    guard case .veth(let peer) = device.kind,
      let other = fabric.space(peer.namespace).devices[peer.device]
    else { return }
    ties.append(
      Tie(kind: .cable, from: id, to: name(fabric.space(peer.namespace)) + "/" + other.name))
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
