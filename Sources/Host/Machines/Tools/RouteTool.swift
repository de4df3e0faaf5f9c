import Tree
import Wire

/// route and `netstat -r` of net-tools 2.10 and BusyBox, which list the main routing table.
enum RouteTool {
  static let tool = HostTool("route") { host throws(Interruption) in
    try run(&host, isBusybox: false)
  }
  static let busybox = HostTool("busybox/route") { host throws(Interruption) in
    try run(&host, isBusybox: true)
  }

  private static func run(_ host: inout HostSystem, isBusybox: Bool) throws(Interruption) -> Int32 {
    let words = Array(host.arguments.dropFirst())
    if let verb = words.first(where: { !$0.hasPrefix("-") }) {
      guard verb == "add" || verb == "del" else { throw host.fail("route: bad argument: \(verb)") }
      return try change(verb, words, &host)
    }
    try show(&host, isNumeric: words.contains { $0.hasPrefix("-") && $0.contains("n") }, isBusybox)
    return 0
  }

  /// Translates a command such as `route add -net 10.1.0.0/16 gw 10.0.0.1 dev eth0` to `ip route`.
  private static func change(
    _ verb: String, _ words: [String], _ host: inout HostSystem
  ) throws(Interruption) -> Int32 {
    var line = [verb]
    var rest = words.drop { $0 != verb }.dropFirst()
    while let word = rest.popFirst() {
      switch word {
      case "-net", "-host": continue
      case "gw": line += ["via", rest.popFirst() ?? ""]
      case "netmask":
        let mask = rest.popFirst().flatMap { IPv4Address(parsing: $0) } ?? .any
        if let last = line.indices.last { line[last] += "/\(mask.bits.nonzeroBitCount)" }
      case "dev", "metric": line += [word, rest.popFirst() ?? ""]
      // The word `dev` is optional before a device at the end.
      default: line += line.count > 1 && rest.isEmpty ? ["dev", word] : [word]
      }
    }
    return try IPRouteCommand.run(&host, line, IPStyle())
  }

  /// - Parameter hasMetric: the columns of `route`, else those of `netstat -r`.
  static func show(
    _ host: inout HostSystem, isNumeric: Bool, _ isBusybox: Bool, hasMetric: Bool = true
  ) throws(Interruption) {
    let view = try host.view()
    host.print("Kernel IP routing table")
    host.print(
      hasMetric
        ? "Destination     Gateway         Genmask         Flags Metric Ref    Use Iface"
        : "Destination     Gateway         Genmask         Flags   MSS Window  irtt Iface")
    for route in IPRouteCommand.sorted(view.routes) where route.kind == .unicast {
      let cidr = route.destination
      let isDefault = cidr.length == 0
      let target = isDefault && !isNumeric ? "default" : "\(cidr.address)"
      let gateway = route.gateway.map { "\($0)" } ?? (isNumeric || !isBusybox ? "0.0.0.0" : "*")
      let flags = "U" + (route.gateway == nil ? "" : "G") + (cidr.length == 32 ? "H" : "")
      let start =
        target.rightPadded(to: 15) + " " + gateway.rightPadded(to: 15) + " "
        + "\(IPv4Address(cidr.mask))".rightPadded(to: 15)
        + " " + flags.rightPadded(to: 5)
      let name = view.space.deviceName(route.device)
      host.print(
        hasMetric
          ? start + " " + String(route.metric).rightPadded(to: 6) + " 0        0 \(name)"
          : start + "     0 0          0 \(name)")
    }
  }
}

/// arp of net-tools 2.10 and BusyBox: the neighbour cache of a namespace.
enum ARPTool {
  static let tool = HostTool("arp") { host throws(Interruption) in
    try show(&host, isBusybox: false)
  }
  static let busybox = HostTool("busybox/arp") { host throws(Interruption) in
    try show(&host, isBusybox: true)
  }

  private static func show(
    _ host: inout HostSystem, isBusybox: Bool
  ) throws(Interruption) -> Int32 {
    let view = try host.view()
    let isBrief = isBusybox || host.arguments.contains("-a")
    if !isBrief, !view.neighbours.isEmpty {
      host.print("Address                  HWtype  HWaddress           Flags Mask            Iface")
    }
    for entry in view.neighbours {
      let name = view.space.deviceName(entry.device)
      let mac = entry.mac.map { "\($0)" }
      let isPermanent: Bool = entry.state == .permanent
      if isBrief {
        let padding = isBusybox ? " " : ""
        let suffix = isPermanent ? " PERM" : padding
        let hardware = mac.map { $0 + " [ether]" + suffix } ?? "<incomplete>"
        host.print("? (\(entry.address)) at \(hardware) on \(name)")
      } else {
        let flags = isPermanent ? "CM" : "C"
        host.print(
          entry.address.description.rightPadded(to: 25)
            + (mac == nil ? "" : "ether").rightPadded(to: 8)
            + (mac ?? "(incomplete)").rightPadded(to: 20)
            + (mac == nil ? "" : flags).rightPadded(to: 22) + name)
      }
    }
    return 0
  }
}
