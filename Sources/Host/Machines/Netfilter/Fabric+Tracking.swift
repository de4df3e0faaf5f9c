import Simulation
import Wire

/// Connection tracking and address translation (nf_conntrack, nf_nat).
extension Fabric {
  /// The tuple of the IP packet at offset `at`; nil if it is truncated or is ICMP other than an
  /// echo or timestamp message.
  func tuple(_ bytes: [UInt8], _ at: Int) -> FlowTuple? {
    let header = Int(bytes[at] & 15) * 4
    guard header >= 20, bytes.count >= at + header + 8 else { return nil }
    let kind = bytes[at + 9]
    let transport = at + header
    var tuple = FlowTuple(
      kind: kind, source: bytes.address(at: at + 12), sourcePort: 0,
      destination: bytes.address(at: at + 16), destinationPort: 0)
    switch kind {
    case IPv4.tcp, IPv4.udp:
      tuple.sourcePort = bytes.number16(at: transport)
      tuple.destinationPort = bytes.number16(at: transport + 2)
    case IPv4.icmp:
      guard [0, 8, 13, 14].contains(bytes[transport]) else { return nil }
      tuple.sourcePort = bytes.number16(at: transport + 4)
      tuple.destinationPort = tuple.sourcePort
      tuple.icmpType = bytes[transport]
    default: break
    }
    return tuple
  }

  /// Finds or creates the packet's connection (nf_conntrack_in).
  mutating func track(_ packet: Packet, _ here: NamespaceID) -> Packet {
    guard packet.tracked == nil, self[here].netfilter?.isTracking == true else { return packet }
    let now = now
    var packet = packet
    guard let tuple = tuple(packet.bytes, packet.networkOffset) else {
      packet.tracked = related(packet, here)
      return packet
    }
    // A tuple needs only the ports, but TCP tracking reads the flags, so it needs a whole header.
    if tuple.kind == IPv4.tcp, packet.bytes.count < packet.transportOffset + 20 { return packet }
    let found = self[here].netfilter?.connections.find(tuple, now)
    if let found {
      guard reopens(found.id, packet, here) else {
        packet.tracked = advance(found.id, isReply: found.isReply, packet, here)
        return packet
      }
      self[here].netfilter?.connections.remove(found.id)
    }
    if tuple.kind == IPv4.icmp, tuple.icmpType == ICMP.echoReply { return packet }
    if tuple.kind == IPv4.tcp {
      let flags = TCP.Flags(rawValue: packet.bytes[packet.transportOffset + 13])
      // A reset or a SYN-ACK cannot start a connection.
      if flags.contains(.reset) || flags.isSuperset(of: [.syn, .acknowledge]) { return packet }
    }
    guard let id = self[here].netfilter?.connections.add(tuple, now) else { return packet }
    if found != nil { self[here].netfilter?.connections[id]?.isReopened = true }
    packet.tracked = advance(id, isReply: false, packet, here)
    packet.tracked?.state = .new
    return packet
  }

  /// True for a SYN that reuses the ports of a connection in TIME_WAIT. It starts a new connection,
  /// with a new translation.
  private func reopens(_ id: Int, _ packet: Packet, _ here: NamespaceID) -> Bool {
    packet.kind == IPv4.tcp
      && TCP.Flags(rawValue: packet.bytes[packet.transportOffset + 13]) == .syn
      && self[here].netfilter?.connections[id]?.phase == .timeWait
  }

  /// An ICMP error belongs to the connection that it quotes.
  private mutating func related(_ packet: Packet, _ here: NamespaceID) -> Tracked? {
    let now = now
    guard packet.kind == IPv4.icmp, packet.bytes.count >= packet.transportOffset + 36,
      [3, 4, 5, 11, 12].contains(packet.bytes[packet.transportOffset]),
      let inner = tuple(packet.bytes, packet.transportOffset + 8)
    else { return nil }
    guard let found = self[here].netfilter?.connections.find(inner.inverted, now) else {
      return nil
    }
    return Tracked(connection: found.id, isReply: found.isReply, state: .related)
  }

  /// Updates a connection's flags, TCP state and expiry for a packet.
  private mutating func advance(
    _ id: Int, isReply: Bool, _ packet: Packet, _ here: NamespaceID
  ) -> Tracked {
    guard var entry = self[here].netfilter?.connections[id] else {
      return Tracked(connection: id, isReply: isReply, state: .invalid)
    }
    let wasReplied = entry.isReplied
    if isReply { entry.isReplied = true }
    var seconds: Int64
    switch entry.original.kind {
    case IPv4.tcp:
      let flags = TCP.Flags(rawValue: packet.bytes[packet.transportOffset + 13])
      entry.phase = Self.next(entry.phase, flags, isReply: isReply)
      if entry.phase == .established, entry.isReplied { entry.isAssured = true }
      seconds = entry.phase.timeout
      if !entry.isReplied, entry.phase == .established { seconds = 300 }
    case IPv4.udp:
      let isStream = entry.isReplied && now.microseconds - entry.created.microseconds > 2_000_000
      if isStream { entry.isAssured = true }
      seconds = isStream ? 120 : 30
    case IPv4.icmp: seconds = 30
    default: seconds = 600
    }
    entry.expires = now.after(microseconds: seconds * 1_000_000)
    self[here].netfilter?.connections[id] = entry
    let isEstablished = isReply || wasReplied
    return Tracked(
      connection: id, isReply: isReply, state: isEstablished ? .established : .new)
  }

  /// The TCP state transitions of nf_conntrack_proto_tcp, simplified.
  private static func next(
    _ phase: Connection.Phase, _ flags: TCP.Flags, isReply: Bool
  ) -> Connection.Phase {
    if flags.contains(.reset) { return .close }
    if flags.contains(.syn) {
      if flags.contains(.acknowledge) { return isReply && phase == .synSent ? .synReceived : phase }
      return [.none, .timeWait, .close, .synSent].contains(phase) && !isReply ? .synSent : phase
    }
    if flags.contains(.fin) {
      switch phase {
      case .synReceived, .established: return .finWait
      case .finWait, .closeWait: return .lastAck
      default: return phase
      }
    }
    guard flags.contains(.acknowledge) else { return phase }
    switch phase {
    case .none: return .established
    case .synReceived: return isReply ? phase : .established
    case .finWait: return .closeWait
    case .lastAck: return .timeWait
    default: return phase
    }
  }

  /// Applies the part of the connection's translation that belongs to this hook (nf_nat_manip_pkt).
  mutating func translate(
    _ packet: Packet, _ hook: NetfilterHook, _ here: NamespaceID
  ) -> Packet {
    guard let tracked = packet.tracked,
      let entry = self[here].netfilter?.connections[tracked.connection]
    else { return packet }
    let changesSource = hook == .postrouting || hook == .input
    // Replies are translated in reverse: undoing DNAT changes their source, and undoing SNAT their
    // destination.
    let isNeeded =
      changesSource != tracked.isReply ? entry.hasSourceNAT : entry.hasDestinationNAT
    guard isNeeded else { return packet }
    let target = tracked.isReply ? entry.original.inverted : entry.reply.inverted
    var packet = packet
    if tracked.state == .related { return translateError(packet, target, changesSource, here) }
    let before = changesSource ? packet.source : packet.destination
    rewrite(&packet.bytes, packet.networkOffset, target, source: changesSource, isQuoted: false)
    let after = changesSource ? packet.source : packet.destination
    // A packet from loopback was translated on its way out.
    if packet.ingress == 0, before == after { return packet }
    recordHop(.translated(isSource: changesSource, from: before, to: after))
    return packet
  }

  /// Rewrites the source or destination of the IP packet at offset `at`, and updates its checksums.
  /// `isQuoted` is true for the truncated packet inside an ICMP error.
  private func rewrite(
    _ bytes: inout [UInt8], _ at: Int, _ target: FlowTuple, source: Bool, isQuoted: Bool
  ) {
    bytes.set32(source ? target.source.bits : target.destination.bits, at: at + (source ? 12 : 16))
    IPv4.rechecksum(&bytes, at: at)
    let header = Int(bytes[at] & 15) * 4
    let transport = at + header
    let end = min(bytes.count, at + Int(bytes.number16(at: at + 2)))
    let port = source ? target.sourcePort : target.destinationPort
    guard bytes.number16(at: at + 6) & 0x1FFF == 0 else { return }
    switch bytes[at + 9] {
    case IPv4.tcp where end >= transport + (isQuoted ? 8 : 20):
      bytes.set16(port, at: transport + (source ? 0 : 2))
      guard !isQuoted else { return }
      TCP.rechecksum(
        &bytes, transport..<end, from: bytes.address(at: at + 12), to: bytes.address(at: at + 16))
    case IPv4.udp where end >= transport + 8:
      bytes.set16(port, at: transport + (source ? 0 : 2))
      guard !isQuoted, bytes.number16(at: transport + 6) != 0 else { return }
      UDP.rechecksum(
        &bytes, transport..<end, from: bytes.address(at: at + 12), to: bytes.address(at: at + 16))
    case IPv4.icmp where end >= transport + 8:
      guard [0, 8].contains(bytes[transport]) else { return }
      let before = bytes.number16(at: transport + 4)
      bytes.set16(target.sourcePort, at: transport + 4)
      // Update the checksum incrementally (RFC 1624), because a quoted message may be truncated.
      let sum =
        UInt64(~bytes.number16(at: transport + 2)) + UInt64(~before) + UInt64(target.sourcePort)
      bytes.set16(~Checksum.fold(sum), at: transport + 2)
    default: break
    }
  }

  /// Translates both an ICMP error and the packet that it quotes (nf_nat_icmp_reply_translation).
  private func translateError(
    _ packet: Packet, _ target: FlowTuple, _ changesSource: Bool, _ here: NamespaceID
  ) -> Packet {
    var packet = packet
    let inner = packet.transportOffset + 8
    rewrite(&packet.bytes, inner, target.inverted, source: !changesSource, isQuoted: true)
    let address = changesSource ? target.source : target.destination
    packet.bytes.set32(address.bits, at: packet.networkOffset + (changesSource ? 12 : 16))
    IPv4.rechecksum(&packet.bytes, at: packet.networkOffset)
    let end = packet.networkOffset + packet.ipLength
    packet.bytes.set16(0, at: packet.transportOffset + 2)
    packet.bytes.set16(
      Checksum.of(packet.bytes, packet.transportOffset..<end), at: packet.transportOffset + 2)
    return packet
  }

  /// Sets up SNAT or DNAT for a connection by changing its reply tuple (nf_nat_setup_info). SNAT
  /// picks another port if that tuple is taken.
  mutating func setTranslation(
    _ id: Int, source: Bool, to address: IPv4Address, ports: ClosedRange<UInt16>?, isRandom: Bool,
    _ here: NamespaceID
  ) {
    guard var entry = self[here].netfilter?.connections[id] else { return }
    if source {
      entry.reply.destination = address
      let originalPort = entry.original.sourcePort
      entry.reply.destinationPort = originalPort
      if isRandom || self[here].netfilter?.connections.isTaken(entry.reply) == true {
        // Like the kernel, keep a privileged port in its own range.
        let range: ClosedRange<Int> =
          switch originalPort {
          case ..<512: 1...511
          case ..<1024: 600...1023
          default: 1024...65_535
          }
        for _ in 0..<128 {
          entry.reply.destinationPort =
            ports.map { $0.lowerBound }
            ?? UInt16(range.lowerBound + self[here].random.below(range.count))
          if entry.reply.kind == IPv4.icmp { entry.reply.sourcePort = entry.reply.destinationPort }
          if self[here].netfilter?.connections.isTaken(entry.reply) == false { break }
        }
      }
      if entry.reply.kind == IPv4.icmp { entry.reply.sourcePort = entry.reply.destinationPort }
      entry.hasSourceNAT =
        address != entry.original.source || entry.reply.destinationPort != originalPort
      entry.isSourceDone = true
    } else {
      entry.reply.source = address
      if let ports, entry.reply.kind != IPv4.icmp { entry.reply.sourcePort = ports.lowerBound }
      entry.hasDestinationNAT =
        address != entry.original.destination
        || entry.reply.sourcePort != entry.original.destinationPort
      entry.isDestinationDone = true
    }
    self[here].netfilter?.connections[id] = entry
  }
}
