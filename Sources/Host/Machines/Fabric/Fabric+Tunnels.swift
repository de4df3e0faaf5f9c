import Wire

extension Fabric {
  /// Joins a bridge to those of other machines by VXLAN over eth0; what lies behind which machine is said afterwards.
  package mutating func addTunnel(
    _ name: String, number: UInt32, to bridge: String, in here: NamespaceID
  ) {
    guard let below = self[here].device(named: "eth0"),
      let own = self[here].devices[below]?.primaryAddress
    else { return }
    let mac = MACAddress(0x0242_0000_0000 | UInt64(own.bits ^ number << 8))
    var device = Device(name, .vxlan, mac: mac, mtu: 1450)
    device.isUp = true
    device.tunnel = Device.VXLANTunnel(
      identifier: number, local: own, underlay: below, port: 4789)
    _ = apply(.addDevice(device), in: here)
    _ = apply(.setMaster(name, bridge), in: here)
    _ = apply(.setUp(name, true), in: here)
  }
}
