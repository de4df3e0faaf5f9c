import Wire

extension Fabric {
  /// Adds a VXLAN device over eth0 to a bridge, with `number` as its VNI. The caller adds the FDB
  /// entries for remote machines afterward.
  package mutating func addTunnel(
    _ name: String, number: UInt32, to bridge: String, in here: NamespaceID
  ) {
    guard let underlay = self[here].device(named: "eth0"),
      let localAddress = self[here].devices[underlay]?.primaryAddress
    else { return }
    let mac = MACAddress(0x0242_0000_0000 | UInt64(localAddress.bits ^ number << 8))
    var device = Device(name, .vxlan, mac: mac, mtu: 1450)
    device.isUp = true
    device.tunnel = Device.VXLANTunnel(
      identifier: number, local: localAddress, underlay: underlay, port: 4789)
    _ = apply(.addDevice(device), in: here)
    _ = apply(.setMaster(name, bridge), in: here)
    _ = apply(.setUp(name, true), in: here)
  }
}
