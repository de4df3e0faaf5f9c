import Wire

extension Fabric {
  /// Adds a server that lies beyond a router and has no machine of its own.
  package mutating func addRemoteServer(
    _ service: SocketService, at address: IPv4Address, _ port: UInt16, behind router: MachineID
  ) {
    let here: NamespaceID = machines[router.index].namespace
    guard let loopback = self[here].device(named: "lo") else { return }
    _ = addAddress(CIDR(address, 32), to: loopback, scope: .universe, here)
    _ = listen(for: service, on: address, port, in: here)
  }
}
