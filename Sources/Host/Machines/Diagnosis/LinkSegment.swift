import Wire

/// The interfaces that a broadcast from one interface would reach if every link were up.
struct LinkSegment {
  /// The path to each interface that is not a bridge port, nearest first. That interface ends the
  /// path.
  private(set) var paths: [[InterfaceID]] = []

  var endpoints: [InterfaceID] { paths.compactMap(\.last) }

  init(from start: InterfaceID, in fabric: Fabric) {
    var seen: Set<InterfaceID> = [start]
    var queue: ArraySlice<[InterfaceID]> = [[start]]
    while let path = queue.popFirst(), let last = path.last {
      if last != start, fabric[last]?.port == nil { paths.append(path) }
      for next in fabric.attached(to: last) where seen.insert(next).inserted {
        queue.append(path + [next])
      }
    }
  }
}

extension Fabric {
  /// A veth's peer, a port's bridge, a bridge's ports, and the far ends of a tunnel.
  fileprivate func attached(to interface: InterfaceID) -> [InterfaceID] {
    guard let device = self[interface] else { return [] }
    let local: [DeviceIndex] =
      (device.bridge?.ports ?? []) + [device.port?.bridge].compactMap { $0 }
    var found: [InterfaceID] = local.map { InterfaceID(interface.namespace, $0) }
    if case .veth(let peer) = device.kind, self[peer] != nil { found.append(peer) }
    if case .remote(let address)? = device.forwarding[key: .zero]?.target,
      let remote = owner(of: address, near: self[interface.namespace].machine)
    {
      found += tunnels(withSocketIn: remote.namespace)
    }
    return found
  }

  /// The interface that has an address. Several machines may use the same private one.
  func owner(of address: IPv4Address, near machine: MachineID) -> InterfaceID? {
    let owners: [NetworkNamespace] = spaces.filter { $0.localDevice(address) != nil }
    guard let space = owners.first(where: { $0.machine == machine }) ?? owners.first else {
      return nil
    }
    return space.localDevice(address).map { InterfaceID(space.id, $0) }
  }
}

extension NetworkNamespace {
  /// True for a hand-made veth end that has no bridge, no address and no route.
  package func isLoose(_ index: DeviceIndex) -> Bool {
    guard let device = devices[index], device.isHandMade, case .veth = device.kind else {
      return false
    }
    return device.port == nil && device.addresses.isEmpty && !routes.contains { $0.device == index }
  }
}
