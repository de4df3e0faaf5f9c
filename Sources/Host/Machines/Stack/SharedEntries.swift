import Wire

/// The entries of the shared base tables that were deleted or replaced in one namespace.
struct DeletedEntries: Sendable {
  var routes: [CIDR] = []
  var neighbours: [IPv4Address] = []
  var forwarding: [MACAddress] = []
}

// Each table of the kernel has two layers: a base that all nodes share, with an entry for every other node, and the
// namespace's own entries and deletions over it. Lookups reach the base through this file; flannel's leases fill it.
extension Fabric {
  func sharedRoute(_ destination: IPv4Address, _ here: NamespaceID) -> Route? {
    guard let route = leasedRoute(destination, here) else { return nil }
    return self[here].deletedShared.routes.contains(route.destination) ? nil : route
  }

  func sharedNeighbour(_ address: IPv4Address, _ interface: InterfaceID) -> MACAddress? {
    guard let mac = leasedNeighbour(address, interface) else { return nil }
    return self[interface.namespace].deletedShared.neighbours.contains(address) ? nil : mac
  }

  func sharedForwarding(_ mac: MACAddress, _ interface: InterfaceID) -> IPv4Address? {
    guard let node = leasedForwarding(mac, interface) else { return nil }
    return self[interface.namespace].deletedShared.forwarding.contains(mac) ? nil : node
  }
}
