import Simulation
import Wire

/// The fragments of one packet that have arrived so far (net/ipv4/ip_fragment.c).
struct Reassembly: Sendable {
  let number: UInt64
  let source: IPv4Address
  let destination: IPv4Address
  let identification: UInt16
  let kind: UInt8
  /// Each fragment's payload and its byte offset.
  var pieces: [(offset: Int, bytes: [UInt8])] = []
  var totalLength: Int?
  var first: Packet?
  /// `net.ipv4.ipfrag_time`, in microseconds.
  static let timeout: Int64 = 30_000_000
}

extension Fabric {
  /// Splits a packet into fragments that fit an MTU.
  func fragments(of packet: Packet, mtu: Int) -> [Packet] {
    guard let view = try? IPv4.View(packet.bytes, packet.networkOffset..<packet.bytes.count) else {
      return []
    }
    let maximumPayload = max(8, (mtu - view.headerLength) & ~7)
    let payload = view.payload
    var pieces: [Packet] = []
    var offset = payload.lowerBound
    while offset < payload.upperBound {
      let end = min(offset + maximumPayload, payload.upperBound)
      var header = IPv4.Header(view)
      header.fragmentOffset = view.fragmentOffset + offset - payload.lowerBound
      header.moreFragments = end < payload.upperBound || view.moreFragments
      if header.fragmentOffset > 0 {
        header.options = header.options.isEmpty ? [] : copied(header.options)
      }
      var piece = packet
      piece.bytes = header.packet(Array(packet.bytes[offset..<end]))
      piece.networkOffset = 0
      pieces.append(piece)
      offset = end
    }
    return pieces
  }

  /// The IP options for later fragments: those without the copied flag become no-ops (RFC 791).
  private func copied(_ options: [UInt8]) -> [UInt8] {
    var kept = options
    var offset = 0
    while offset < kept.count, kept[offset] != 0 {
      guard kept[offset] != 1 else {
        offset += 1
        continue
      }
      guard offset + 1 < kept.count else { break }
      let length = max(2, Int(kept[offset + 1]))
      if kept[offset] & 0x80 == 0 {
        for index in offset..<min(offset + length, kept.count) { kept[index] = 1 }
      }
      offset += length
    }
    return kept
  }

  /// Adds a fragment to its queue. Returns the reassembled packet if it is now complete.
  mutating func reassemble(_ packet: Packet, _ here: NamespaceID) -> Packet? {
    guard let view = try? IPv4.View(packet.bytes, packet.networkOffset..<packet.bytes.count) else {
      return nil
    }
    let queues = self[here].reassembly
    let queueIndex = queues.firstIndex {
      $0.identification == view.identification && $0.source == view.source
        && $0.destination == view.destination && $0.kind == view.kind
    }
    var queue =
      queueIndex.map { queues[$0] }
      ?? Reassembly(
        number: newLineage(), source: view.source, destination: view.destination,
        identification: view.identification, kind: view.kind)
    if queueIndex == nil {
      schedule(.reassembly(here, queue.number), after: Reassembly.timeout)
    }
    let end = view.fragmentOffset + view.payload.count
    guard end <= 65_515, !view.moreFragments || view.payload.count % 8 == 0 else {
      drop(packet, here, .invalidFragmentSize)
      return nil
    }
    if !view.moreFragments { queue.totalLength = end }
    if view.fragmentOffset == 0 { queue.first = packet }
    let overlaps = queue.pieces.contains {
      $0.offset < end && view.fragmentOffset < $0.offset + $0.bytes.count
    }
    if overlaps {
      // Ignore a duplicate. Any other overlap discards the whole packet, as RFC 5722 requires for
      // IPv6.
      if queue.pieces.contains(where: { $0.offset == view.fragmentOffset }) { return nil }
      if let queueIndex { self[here].reassembly.remove(at: queueIndex) }
      drop(packet, here, .overlappingFragments)
      return nil
    }
    queue.pieces.append((view.fragmentOffset, Array(packet.bytes[view.payload])))
    let receivedLength = queue.pieces.reduce(0) { $0 + $1.bytes.count }
    guard receivedLength == queue.totalLength, let first = queue.first else {
      if let queueIndex {
        self[here].reassembly[queueIndex] = queue
      } else {
        self[here].reassembly.append(queue)
      }
      pendingHops = []
      return nil
    }
    if let queueIndex { self[here].reassembly.remove(at: queueIndex) }
    recordHop(.reassembled)
    return joined(queue, first)
  }

  private func joined(_ queue: Reassembly, _ first: Packet) -> Packet? {
    guard let view = try? IPv4.View(first.bytes, first.networkOffset..<first.bytes.count) else {
      return nil
    }
    var header = IPv4.Header(view)
    header.moreFragments = false
    header.fragmentOffset = 0
    let payload = queue.pieces.sorted { $0.offset < $1.offset }.flatMap(\.bytes)
    var whole = first
    let frame = first.bytes[0..<first.networkOffset]
    whole.bytes = Array(frame) + header.packet(payload)
    return whole
  }

  /// Drops an incomplete packet on timeout. The sender gets an ICMP error if the first fragment had
  /// arrived (ip_expire).
  mutating func reassemblyTimer(_ here: NamespaceID, _ number: UInt64) {
    guard let index = self[here].reassembly.firstIndex(where: { $0.number == number }) else {
      return
    }
    let queue = self[here].reassembly.remove(at: index)
    pendingHops = []
    guard let first = queue.first else { return }
    drop(first, here, .missingFragments)
    sendICMPError(ICMP.timeExceeded, 1, about: first, here)
  }
}
