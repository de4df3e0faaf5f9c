import Simulation
import Wire

/// TUN devices and flanneld's relay between one and a UDP socket (flannel's backend/udp,
/// proxy_amd64.c).
extension Fabric {
  /// Queues a packet for the process that holds the TUN device open (tun_net_xmit).
  mutating func tunTransmit(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    guard let tun = self[interface]?.tun, tun.queue.count < Device.Tun.longestQueue else {
      return dropSending(packet, interface, .tunQueueFull)
    }
    self[here].devices[interface.device]?.tun?.queue.append(packet)
    pendingHops = []
    wakeTun(interface)
  }

  /// Schedules a read by the device's process, unless that process is stopped or a read is pending.
  mutating func wakeTun(_ interface: InterfaceID) {
    guard let tun = self[interface]?.tun, !tun.isScheduled, !tun.queue.isEmpty,
      let process = tun.process, processes[process.number]?.isHung == false
    else { return }
    self[interface.namespace].devices[interface.device]?.tun?.isScheduled = true
    schedule(
      .tunRead(interface), after: LinkTiming.relay + (processes[process.number]?.delay ?? 0))
  }

  mutating func tunRead(_ interface: InterfaceID) {
    let here = interface.namespace
    guard let tun = self[interface]?.tun else { return }
    self[here].devices[interface.device]?.tun?.isScheduled = false
    guard let process = tun.process, processes[process.number]?.isHung == false else { return }
    while self[interface]?.tun?.queue.isEmpty == false {
      guard let packet = self[here].devices[interface.device]?.tun?.queue.removeFirst() else {
        break
      }
      count(interface, sent: packet.bytes.count)
      relayOut(packet, interface)
    }
  }

  /// Looks up the destination's lease, decrements the TTL, and sends the packet to that node's
  /// flanneld (tun_to_udp).
  private mutating func relayOut(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    pendingHops = []
    guard let socket = relaySocket(of: interface),
      let lease = self[here].flannel.flatMap({ lease(for: packet.destination, seenBy: $0) })
    else { return netUnreachable(about: packet, interface) }
    var bytes = packet.datagram
    recordHop(.lease(lease.subnet, lease.node))
    let before = packet.timeToLive
    let after = IPv4.decrementTimeToLive(&bytes, at: 0)
    recordHop(.timeToLive(from: before, to: after, by: .flanneld))
    // flanneld sends no ICMP error for an expired TTL.
    guard after > 0 else { return drop(packet, here, .ttlExceededInFlanneld) }
    var options = SendOptions()
    options.lineage = packet.lineage
    options.source = socket.local == .any ? nil : socket.local
    sendDatagram(
      bytes, from: socket.localPort, to: lease.node, FlannelBackend.udpPort, options, here,
      describe: .flanneldEncapsulation)
  }

  private func relaySocket(of interface: InterfaceID) -> Socket? {
    self[interface.namespace].sockets.elements.first { $0.relay == interface }
  }

  /// Drops a packet and sends flanneld's own ICMP error, with TTL 8 and the device's address as its
  /// source. ICMP packets get no error (send_net_unreachable).
  private mutating func netUnreachable(about packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    drop(packet, here, .noLease(destination: packet.destination))
    guard packet.kind != IPv4.icmp, let deviceAddress = self[interface]?.primaryAddress else {
      return
    }
    let quote = packet.datagram.prefix(Int(packet.bytes[packet.networkOffset] & 15) * 4 + 8)
    var header = IPv4.Header(from: deviceAddress, to: packet.source, kind: IPv4.icmp)
    header.timeToLive = 8
    header.typeOfService = 0xC0
    header.identification = self[here].identification()
    let message = ICMP.Message(
      type: ICMP.unreachable, code: ICMP.netUnreachable, payload: Array(quote))
    pendingHops = []
    recordHop(.sent(.flanneldICMPError))
    receive(
      Packet(header.packet(message.bytes), network: 0, lineage: packet.lineage), at: interface)
  }

  mutating func wakeRelay(_ id: SocketID, _ here: NamespaceID) {
    guard let position = self[here].sockets.position(of: id) else { return }
    let socket = self[here].sockets[position]
    guard !socket.isScheduled, let owner = socket.owner,
      processes[owner.number]?.isHung == false
    else { return }
    self[here].sockets[position].isScheduled = true
    schedule(
      .relayRead(here, id), after: LinkTiming.relay + (processes[owner.number]?.delay ?? 0))
  }

  /// Decrements the TTL of each packet received over UDP, and writes it to the TUN device
  /// (udp_to_tun).
  mutating func relayRead(_ here: NamespaceID, _ id: SocketID) {
    guard let position = self[here].sockets.position(of: id) else { return }
    self[here].sockets[position].isScheduled = false
    let socket = self[here].sockets[position]
    guard let interface = socket.relay, let owner = socket.owner,
      processes[owner.number]?.isHung == false
    else { return }
    let queue = socket.queue
    self[here].sockets[position].queue = []
    for case .datagram(let datagram) in queue {
      pendingHops = []
      guard (try? IPv4.View(datagram.bytes)) != nil else { continue }
      var bytes = datagram.bytes
      recordHop(.delivered(.program(name: "flanneld")))
      let before = bytes[8]
      let after = IPv4.decrementTimeToLive(&bytes, at: 0)
      recordHop(.timeToLive(from: before, to: after, by: .flanneld))
      let packet = Packet(bytes, network: 0, lineage: datagram.lineage)
      guard after > 0 else {
        drop(packet, here, .ttlExceededInFlanneld)
        continue
      }
      recordHop(.sent(.tunWrite(device: self[here].deviceName(interface.device))))
      receive(packet, at: interface)
    }
  }
}
