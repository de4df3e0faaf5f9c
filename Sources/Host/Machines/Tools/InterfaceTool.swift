import Tree
import Wire

/// ifconfig of net-tools 2.10 and BusyBox. It lists devices, and can only set them up or down.
enum InterfaceTool {
  static let tool = HostTool("ifconfig") { host throws(Interruption) in
    try show(&host, isBusybox: false)
  }
  static let busybox = HostTool("busybox/ifconfig") { host throws(Interruption) in
    try show(&host, isBusybox: true)
  }

  private static func show(
    _ host: inout HostSystem, isBusybox: Bool
  ) throws(Interruption) -> Int32 {
    let words = host.arguments.dropFirst()
    let view = try host.view()
    if let name = words.first(where: { !$0.hasPrefix("-") }) {
      guard let index = view.space.device(named: name), let device = view.space.devices[index]
      else {
        throw host.fail(
          isBusybox
            ? "ifconfig: \(name): error fetching interface information: Device not found"
            : "\(name): error fetching interface information: Device not found")
      }
      if words.count > 1 {
        let isUp = words.dropFirst().first == "up"
        guard isUp || words.dropFirst().first == "down" else {
          throw host.unsupported("ifconfig " + words.joined(separator: " "))
        }
        return try IPLinkCommand.run(&host, ["set", name, isUp ? "up" : "down"], IPStyle())
      }
      host.print(isBusybox ? busyboxText(device) : text(device))
      return 0
    }
    for device in view.space.devices.compactMap({ $0 }).sorted(by: { $0.name < $1.name })
    where device.isUp || words.contains("-a") {
      host.print(isBusybox ? busyboxText(device) : text(device))
    }
    return 0
  }

  /// The device's flags, with their IFF_* values.
  private static func flags(_ device: Device) -> [(bit: Int, word: String)] {
    let isLoopback = device.kind == .loopback
    let isPlain = device.isEthernet && !isLoopback
    return [
      (device.isUp ? 1 : 0, "UP"), (isPlain ? 2 : 0, "BROADCAST"), (isLoopback ? 8 : 0, "LOOPBACK"),
      (device.isEthernet ? 0 : 16, "POINTOPOINT"),
      (device.isRunning && !device.isIdleBridge ? 64 : 0, "RUNNING"),
      (device.isEthernet ? 0 : 128, "NOARP"), (isLoopback ? 0 : 4096, "MULTICAST"),
    ].filter { $0.0 != 0 }
  }

  private static func text(_ device: Device) -> String {
    let flags = flags(device)
    let words = flags.map(\.word).joined(separator: ",")
    var text =
      "\(device.name): flags=\(flags.reduce(0) { $0 + $1.bit })<\(words)>  mtu \(device.mtu)\n"
    if let address = device.addresses.first {
      let mask = IPv4Address(address.cidr.mask)
      text += "        inet \(address.cidr.address)  netmask \(mask)"
      if device.kind != .loopback, device.isEthernet {
        text += "  broadcast \(address.hasBroadcast ? address.cidr.broadcast : .any)"
      }
      text += "\n"
    }
    if device.kind == .loopback {
      text += "        loop  txqueuelen 1000  (Local Loopback)\n"
    } else if device.isEthernet {
      text += "        ether \(device.mac)  txqueuelen 1000  (Ethernet)\n"
    }
    let counts = device.statistics
    return text + """
              RX packets \(counts.receivedPackets)  bytes \(counts.receivedBytes) (\(size(counts.receivedBytes)))
              RX errors 0  dropped \(counts.receivedDropped)  overruns 0  frame 0
              TX packets \(counts.sentPackets)  bytes \(counts.sentBytes) (\(size(counts.sentBytes)))
              TX errors 0  dropped \(counts.sentDropped) overruns 0  carrier 0  collisions 0

      """
  }

  private static func busyboxText(_ device: Device) -> String {
    let name: String = device.name.rightPadded(to: 9) + " "
    var text =
      device.kind == .loopback
      ? name + "Link encap:Local Loopback  \n"
      : name + "Link encap:Ethernet  HWaddr \("\(device.mac)".uppercased())  \n"
    if let address = device.addresses.first {
      text += "          inet addr:\(address.cidr.address)"
      if device.kind != .loopback {
        text += "  Bcast:\(address.hasBroadcast ? address.cidr.broadcast : .any)"
      }
      text += "  Mask:\(IPv4Address(address.cidr.mask))\n"
    }
    let words = flags(device).map(\.word).joined(separator: " ")
    let counts = device.statistics
    return text + """
                \(words)  MTU:\(device.mtu)  Metric:1
                RX packets:\(counts.receivedPackets) errors:0 dropped:\(counts.receivedDropped) overruns:0 frame:0
                TX packets:\(counts.sentPackets) errors:0 dropped:\(counts.sentDropped) overruns:0 carrier:0
                collisions:0 txqueuelen:1000 
                RX bytes:\(counts.receivedBytes) (\(size(counts.receivedBytes)))  TX bytes:\(counts.sentBytes) (\(size(counts.sentBytes)))

      """
  }

  /// Formats a byte count, such as `298.2 KiB`.
  private static func size(_ bytes: UInt64) -> String {
    var tenths = bytes * 10
    var units = ["B", "KiB", "MiB", "GiB"][...]
    while tenths >= 10_240, units.count > 1 {
      tenths /= 1024
      units.removeFirst()
    }
    return "\(tenths / 10).\(tenths % 10) \(units.first ?? "")"
  }
}
