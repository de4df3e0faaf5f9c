import Getopt
import Simulation
import Wire

/// arping of iputils 20221126.
struct Arping {
  static let tool = HostTool("arping") { host throws(Interruption) in
    let commandLine = Arguments(host.arguments.dropFirst(), flags: "0AbDfqUV", values: "cIisSTtw")
    guard let name = commandLine.operands.first else {
      throw host.fail("arping: destination required\n", status: 1)
    }
    guard let target = try host.resolve(name) else {
      throw host.fail("arping: \(name): Name or service not known", status: 2)
    }
    let view = try host.view()
    let deviceName =
      commandLine["I"] ?? view.space.devices.compactMap { $0 }.first { $0.kind != .loopback }?.name
    guard let deviceName, let index = view.space.device(named: deviceName),
      let device = view.space.devices[index]
    else {
      throw host.fail("arping: Device \(commandLine["I"] ?? "") not available.", status: 2)
    }
    guard device.isUp else { throw host.fail("Interface \"\(deviceName)\" is down", status: 2) }
    guard device.isEthernet, device.kind != .loopback else {
      throw host.fail("Interface \"\(deviceName)\" is not ARPable", status: 2)
    }
    let isAnnouncement = commandLine.has("U") || commandLine.has("A")
    let defaultSource: IPv4Address =
      if isAnnouncement {
        target
      } else if commandLine.has("D") {
        .any
      } else {
        view.space.address(of: index, towards: target) ?? .any
      }
    let source = commandLine["s"].flatMap { IPv4Address(parsing: $0) } ?? defaultSource
    host.print("ARPING \(target) from \(source) \(deviceName)")
    let socket = try host.socket(.packet)
    _ = try host.call(.attach(socket, device: deviceName, isPromiscuous: false))
    var arping = Arping(
      target: target, source: source, mac: device.mac, isQuiet: commandLine.has("q"),
      keepsBroadcasting: commandLine.has("b"),
      operation: commandLine.has("A") ? ARP.reply : ARP.request)
    let count = commandLine.integer("c")
    let deadline = commandLine.microseconds("w")
    let start = try host.now()
    while count.map({ arping.sent < $0 }) ?? true {
      let sentAt = try host.now()
      if let deadline, sentAt.microseconds - start.microseconds >= deadline { break }
      try arping.probe(socket, &host)
      try arping.collect(socket, from: sentAt, &host)
      if commandLine.has("f") || commandLine.has("D"), arping.received > 0 { break }
    }
    host.print("Sent \(arping.sent) probes (\(arping.broadcasts) broadcast(s))")
    host.print("Received \(arping.received) response(s)")
    if commandLine.has("D") { return arping.received > 0 ? 1 : 0 }
    return isAnnouncement || arping.received > 0 ? 0 : 1
  }

  let target: IPv4Address
  let source: IPv4Address
  let mac: MACAddress
  let isQuiet: Bool
  /// True when arping keeps broadcasting after a reply.
  let keepsBroadcasting: Bool
  let operation: UInt16
  var sent = 0
  var broadcasts = 0
  var received = 0
  /// The target's MAC address once it has replied. Later probes are then unicast.
  var targetMAC: MACAddress?

  private mutating func probe(_ socket: SocketID, _ host: inout HostSystem) throws(Interruption) {
    let arp = ARP.Packet(
      operation, sender: (mac, source),
      target: (operation == ARP.reply ? mac : targetMAC ?? .broadcast, target))
    sent += 1
    if targetMAC == nil { broadcasts += 1 }
    _ = try host.call(.sendFrame(socket, arp.frame(to: targetMAC ?? .broadcast, from: mac)))
  }

  private mutating func collect(
    _ socket: SocketID, from sentAt: Instant, _ host: inout HostSystem
  ) throws(Interruption) {
    let end = sentAt.after(microseconds: 1_000_000)
    while true {
      let now = try host.now()
      guard now < end else { return }
      let remaining = end.microseconds - now.microseconds
      guard
        case .delivery(.frame(let frame)) = try host.receive(socket, timeoutMicroseconds: remaining)
      else {
        return
      }
      guard !frame.isOutgoing, frame.bytes.count >= 42,
        frame.bytes.number16(at: 12) == Ethernet.arp,
        let arp = try? ARP.View(frame.bytes, 14..<frame.bytes.count), arp.senderIP == target,
        arp.operation == ARP.reply
      else { continue }
      received += 1
      let time = frame.at.microseconds - sentAt.microseconds
      let from = arp.senderMAC.description.uppercased()
      if !isQuiet { host.print("Unicast reply from \(target) [\(from)]  \(thousandths(time))ms") }
      if !keepsBroadcasting { targetMAC = arp.senderMAC }
    }
  }
}
