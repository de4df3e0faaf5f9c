import Simulation
import Wire

/// ARP input and its updates to the neighbor cache (net/ipv4/arp.c, net/core/neighbour.c).
extension Fabric {
  mutating func arpInput(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    guard let view = try? ARP.View(packet.bytes, 14..<packet.bytes.count),
      let device = self[interface]
    else { return drop(packet, here, .unsupportedARP) }
    let arp = ARP.Packet(view)
    guard !arp.targetIP.isLoopback, !arp.targetIP.isMulticast else { return }
    if arp.operation == ARP.request {
      // Duplicate address detection probes with the sender address 0.0.0.0 (RFC 5227).
      let isLocalTarget = self[here].localDevice(arp.targetIP) != nil
      if isLocalTarget {
        if arp.senderIP != .any { learnNeighbour(arp, interface, state: .stale, creates: true) }
        recordHop(.sent(.arpReply(address: arp.targetIP)))
        return arpReply(to: arp, interface, device, lineage: packet.lineage)
      }
      if answersByProxy(arp, device, here) {
        learnNeighbour(arp, interface, state: .stale, creates: true)
        return arpReply(to: arp, interface, device, lineage: packet.lineage)
      }
    }
    let isForUs = packet.bytes.mac(at: 0) == device.mac
    let isUnicastReply = arp.operation == ARP.reply && isForUs
    learnNeighbour(
      arp, interface, state: isUnicastReply ? .reachable : .stale,
      creates: device.settings.arpAccept)
    pendingHops = []
  }

  /// True if proxy ARP applies: the device has it enabled, and the target is routed via another
  /// device.
  func answersByProxy(_ arp: ARP.Packet, _ device: Device, _ here: NamespaceID) -> Bool {
    guard device.settings.proxyARP, self[here].isForwarding,
      case .success(let decision) = lookup(arp.targetIP, in: here)
    else { return false }
    return self[here].devices[decision.route.device]?.name != device.name
  }

  mutating func arpReply(
    to arp: ARP.Packet, _ interface: InterfaceID, _ device: Device, lineage: UInt64
  ) {
    let reply = ARP.Packet(
      ARP.reply, sender: (device.mac, arp.targetIP), target: (arp.senderMAC, arp.senderIP))
    let frame = reply.frame(to: arp.senderMAC, from: device.mac)
    transmit(Packet(frame, network: 14, lineage: lineage), on: interface)
  }

  /// Applies an unsolicited ARP message without sending its frame: only existing entries change.
  package mutating func updateNeighbors(
    of address: IPv4Address, to mac: MACAddress, in here: NamespaceID
  ) {
    for device in self[here].devices.indices {
      guard
        let position = self[here].neighbours.position(
          of: Neighbour.Key(device: device, address: address)),
        self[here].neighbours[position].isUsable,
        self[here].neighbours[position].state != .permanent
      else { continue }
      self[here].neighbours[position].mac = mac
    }
  }

  /// Records an ARP packet's sender in the neighbor cache, and sends the packets that were waiting
  /// for it (arp_process, neigh_update). A missing entry is added only if `creates` is true.
  mutating func learnNeighbour(
    _ arp: ARP.Packet, _ interface: InterfaceID, state: Neighbour.State, creates: Bool
  ) {
    let key = Neighbour.Key(device: interface.device, address: arp.senderIP)
    let here = interface.namespace
    guard let position = self[here].neighbours.position(of: key) else {
      guard creates else { return }
      var entry = Neighbour(
        arp.senderIP, device: interface.device, mac: arp.senderMAC, state: .stale)
      entry.updated = now
      entry.confirmed = now
      self[here].neighbours.set(key, entry)
      return
    }
    var entry = self[here].neighbours[position]
    guard entry.state != .permanent, entry.state != .noarp else { return }
    expireIfStale(&entry)
    let isRecent = now.microseconds - entry.updated.microseconds < NeighbourTiming.lockTime
    if entry.isUsable, entry.mac != arp.senderMAC, isRecent { return }
    // A request with the known address must not downgrade a usable entry to STALE.
    if state == .stale, entry.mac == arp.senderMAC, entry.isUsable {
      self[here].neighbours[position] = entry
      return
    }
    entry.mac = arp.senderMAC
    entry.state = state
    entry.updated = now
    if state == .reachable { entry.confirmed = now }
    entry.probes = 0
    entry.generation &+= 1
    let waiting = entry.waiting
    entry.waiting = []
    self[here].neighbours[position] = entry
    for packet in waiting {
      pendingHops = packet.decisions
      sendResolved(packet, interface, address: arp.senderIP)
    }
  }
}
