import Wire

/// The entries of the shared base tables that were deleted or replaced in one namespace.
struct DeletedEntries: Sendable {
  var routes: [CIDR] = []
  var neighbours: [IPv4Address] = []
  var forwarding: [MACAddress] = []
}

// The routing table, neighbor cache and FDB each have two layers. The shared base has an entry for
// every other node, derived from flannel's leases. A namespace stores only its own entries and its
// deletions from the base. These methods look up the base, minus those deletions.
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
