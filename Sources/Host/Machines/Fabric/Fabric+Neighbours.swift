import Simulation
import Wire

/// The neighbor cache's state machine: resolution, probes and failure (net/core/neighbour.c).
extension Fabric {
  /// Changes an expired REACHABLE entry to STALE. There is no timer for this, so callers check
  /// lazily. As in Linux, the lifetime is between 0.5 and 1.5 times the base reachable time.
  func expireIfStale(_ entry: inout Neighbour) {
    guard entry.state == .reachable else { return }
    var draw = Random(seed: seed ^ UInt64(entry.address.bits) << 8 ^ UInt64(entry.device))
    let half = NeighbourTiming.baseReachable / 2
    let span = Int64(half + draw.below(NeighbourTiming.baseReachable))
    if now.microseconds - entry.confirmed.microseconds >= span { entry.state = .stale }
  }

  /// A copy of the entry with its state brought up to date.
  package func neighbour(_ entry: Neighbour) -> Neighbour {
    var entry = entry
    expireIfStale(&entry)
    return entry
  }

  /// Sends a packet to its next hop. If the MAC address is unknown, it queues the packet and sends
  /// an ARP request (neigh_resolve_output).
  mutating func sendToNeighbour(
    _ packet: Packet, _ interface: InterfaceID, nextHop: IPv4Address
  ) {
    let here = interface.namespace
    guard self[interface]?.isUp == true, let sourceMAC = self[interface]?.mac else {
      return drop(packet, here, .egressInterfaceDown)
    }
    guard self[interface]?.isEthernet == true else {
      return transmit(bare(packet), on: interface)
    }
    if interface.device == 0 {
      return transmit(framed(packet, to: .zero, from: .zero), on: interface)
    }
    if nextHop == .broadcast || self[here].broadcastDevice(nextHop) == interface.device {
      return transmit(framed(packet, to: .broadcast, from: sourceMAC), on: interface)
    }
    let key = Neighbour.Key(device: interface.device, address: nextHop)
    guard let position = self[here].neighbours.position(of: key) else {
      if let mac = sharedNeighbour(nextHop, interface) {
        recordHop(.neighbour(nextHop, mac, .permanent))
        return transmit(framed(packet, to: mac, from: sourceMAC), on: interface)
      }
      var entry = Neighbour(nextHop, device: interface.device, mac: nil, state: .incomplete)
      entry.updated = now
      entry.waiting = [withPendingHops(packet)]
      self[here].neighbours.set(key, entry)
      return solicit(key, here)
    }
    var entry = self[here].neighbours[position]
    expireIfStale(&entry)
    entry.used = now
    switch entry.state {
    case .incomplete:
      if entry.waiting.count >= NeighbourTiming.longestQueue { entry.waiting.removeFirst() }
      entry.waiting.append(withPendingHops(packet))
      self[here].neighbours[position] = entry
      return
    case .failed:
      entry.state = .incomplete
      entry.mac = nil
      entry.probes = 0
      entry.waiting = [withPendingHops(packet)]
      self[here].neighbours[position] = entry
      return solicit(key, here)
    case .stale:
      entry.state = .delay
      entry.generation &+= 1
      entry.updated = now
      schedule(
        .neighbour(interface, nextHop, generation: entry.generation),
        after: NeighbourTiming.delayFirstProbe)
    default: break
    }
    self[here].neighbours[position] = entry
    sendResolved(packet, interface, address: nextHop)
  }

  /// Moves the recorded decisions into a packet that is about to be queued, so that they do not
  /// appear on the ARP request.
  mutating func withPendingHops(_ packet: Packet) -> Packet {
    var packet = packet
    packet.decisions = pendingHops
    pendingHops = []
    return packet
  }

  mutating func sendResolved(
    _ packet: Packet, _ interface: InterfaceID, address: IPv4Address
  ) {
    var packet = packet
    packet.decisions = []
    let key = Neighbour.Key(device: interface.device, address: address)
    let here = interface.namespace
    guard let position = self[here].neighbours.position(of: key),
      let mac = self[here].neighbours[position].mac, let sourceMAC = self[interface]?.mac
    else { return }
    recordHop(.neighbour(address, mac, self[here].neighbours[position].state))
    transmit(framed(packet, to: mac, from: sourceMAC), on: interface)
  }

  /// Sends an ARP request and sets the retransmission timer.
  mutating func solicit(_ key: Neighbour.Key, _ here: NamespaceID) {
    guard let position = self[here].neighbours.position(of: key),
      let device = self[here].devices[key.device]
    else { return }
    self[here].neighbours[position].probes += 1
    self[here].neighbours[position].generation &+= 1
    let entry = self[here].neighbours[position]
    let interface = InterfaceID(here, key.device)
    schedule(
      .neighbour(interface, key.address, generation: entry.generation),
      after: NeighbourTiming.retransmit)
    // The probe uses the waiting packet's source address if that address is the host's own
    // (arp_announce 0).
    var sender = self[here].address(of: key.device, towards: key.address) ?? .any
    if let first = entry.waiting.first, self[here].localDevice(first.source) != nil,
      self[here].localDevice(first.source) != 0
    {
      sender = first.source
    }
    let target = entry.state == .probe ? entry.mac ?? .broadcast : .broadcast
    let arp = ARP.Packet(
      ARP.request, sender: (device.mac, sender), target: (.zero, key.address))
    let lineage = entry.waiting.first?.lineage ?? newLineage()
    recordHop(.resolving(key.address, device: device.name))
    transmit(
      Packet(arp.frame(to: target, from: device.mac), network: 14, lineage: lineage),
      on: interface)
  }

  /// Handles an entry's timer (neigh_timer_handler).
  mutating func neighbourTimer(
    _ interface: InterfaceID, _ address: IPv4Address, _ generation: UInt32
  ) {
    let here = interface.namespace
    let key = Neighbour.Key(device: interface.device, address: address)
    guard let position = self[here].neighbours.position(of: key) else { return }
    var entry = self[here].neighbours[position]
    guard entry.generation == generation else { return }
    pendingHops = []
    switch entry.state {
    case .delay:
      let sinceConfirmed = now.microseconds - entry.confirmed.microseconds
      if sinceConfirmed < NeighbourTiming.delayFirstProbe {
        entry.state = .reachable
        self[here].neighbours[position] = entry
        return
      }
      entry.state = .probe
      entry.probes = 0
      self[here].neighbours[position] = entry
      solicit(key, here)
    case .probe where entry.probes < NeighbourTiming.unicastProbes: solicit(key, here)
    case .incomplete where entry.probes < NeighbourTiming.broadcastProbes: solicit(key, here)
    case .incomplete, .probe:
      let waiting = entry.waiting
      entry.waiting = []
      entry.state = .failed
      entry.mac = nil
      entry.generation &+= 1
      self[here].neighbours[position] = entry
      for packet in waiting { linkFailure(packet, here, nextHop: address) }
    default: break
    }
  }

  /// Drops a packet whose next hop did not reply to ARP, and sends an ICMP error
  /// (ipv4_link_failure).
  mutating func linkFailure(_ packet: Packet, _ here: NamespaceID, nextHop: IPv4Address) {
    drop(packet, here, .arpTimeout(address: nextHop))
    sendICMPError(
      ICMP.unreachable, ICMP.hostUnreachable, about: packet, here)
  }

  /// Marks the next hop's entry as confirmed, because a reply proves that it is reachable
  /// (dst_confirm).
  mutating func confirmNeighbour(towards destination: IPv4Address, _ here: NamespaceID) {
    guard case .success(let decision) = lookup(destination, in: here) else { return }
    let key = Neighbour.Key(device: decision.route.device, address: decision.nextHop)
    guard let position = self[here].neighbours.position(of: key) else { return }
    let state = self[here].neighbours[position].state
    guard [.reachable, .stale, .delay].contains(state) else { return }
    self[here].neighbours[position].confirmed = now
  }

  /// Sends a gratuitous ARP for each of a device's addresses (arp_notify, RFC 5227).
  ///
  /// - Parameter isSeen: false while the link is coming up. The kernel then sends the announcement
  ///   before packet sockets are reattached, so captures on this device miss it.
  mutating func announce(_ interface: InterfaceID, isSeen: Bool = true) {
    guard let device = self[interface], device.isUp, device.isEthernet else { return }
    for address in device.addresses.map(\.cidr.address) {
      let arp = ARP.Packet(ARP.request, sender: (device.mac, address), target: (.zero, address))
      pendingHops = []
      recordHop(.sent(.gratuitousARP(address: address, mac: device.mac)))
      transmit(
        Packet(
          arp.frame(to: .broadcast, from: device.mac), network: 14, lineage: newLineage()),
        on: interface, isSeen: isSeen)
    }
  }

  /// The packet without its Ethernet header.
  func bare(_ packet: Packet) -> Packet {
    guard packet.networkOffset != 0 else { return packet }
    var packet = packet
    packet.bytes = packet.datagram
    packet.networkOffset = 0
    return packet
  }

  /// The packet with a new Ethernet header.
  func framed(_ packet: Packet, to target: MACAddress, from source: MACAddress) -> Packet {
    var packet = packet
    let source = packet.bridgedSource ?? source
    packet.bridgedSource = nil
    let end = packet.networkOffset + packet.ipLength
    if packet.networkOffset == 14 {
      packet.bytes.set(target, at: 0)
      packet.bytes.set(source, at: 6)
      packet.bytes.set16(Ethernet.ipv4, at: 12)
      if packet.bytes.count > end { packet.bytes.removeLast(packet.bytes.count - end) }
      return packet
    }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(14 + end - packet.networkOffset)
    Ethernet.Header(to: target, from: source, type: Ethernet.ipv4).emit(into: &bytes)
    bytes.append(contentsOf: packet.bytes[packet.networkOffset..<end])
    packet.bytes = bytes
    packet.networkOffset = 14
    return packet
  }
}

extension Fabric {
  /// Drops the ARP resolutions in progress. A copied fabric lacks their timers, so they would never
  /// end.
  mutating func forgetPendingNeighbors() {
    for index in slots.indices {
      guard let namespace = slots[index].live.first,
        namespace.neighbours.elements.contains(where: { $0.state == .incomplete })
      else { continue }
      slots[index].live[0].neighbours.removeAll { _, entry in entry.state == .incomplete }
    }
  }
}
