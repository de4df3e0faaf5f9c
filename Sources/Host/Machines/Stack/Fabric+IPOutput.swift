import Simulation
import Wire

/// A socket's path MTU discovery mode (IP_MTU_DISCOVER). DF is the Don't Fragment flag.
package enum PathDiscovery: Hashable, Sendable {
  /// Sets DF on packets that fit, and fragments the others. This is the default for UDP and raw
  /// sockets.
  case want
  /// Always sets DF, and refuses packets that do not fit.
  case require
  /// Never sets DF.
  case never
}

/// The options for sending an ordinary, locally generated packet.
struct SendOptions: Sendable {
  var timeToLive: UInt8?
  var typeOfService: UInt8 = 0
  var discovery = PathDiscovery.want
  var source: IPv4Address?
  var device: DeviceIndex?
  var identification: UInt16?
  var mark: UInt32 = 0
  var lineage: UInt64?
}

/// The output path of IPv4 packets (net/ipv4/ip_output.c).
extension Fabric {
  /// Builds and sends an IP packet, and returns its source address. `describe` supplies the first
  /// hop of a trace.
  @discardableResult
  mutating func send(
    _ payload: [UInt8], kind: UInt8, to destination: IPv4Address, _ options: SendOptions,
    _ here: NamespaceID, describe: @autoclosure () -> SendReason? = nil
  ) -> Result<IPv4Address, Errno> {
    let decision: RouteDecision
    switch lookup(destination, in: here) {
    case .success(var found):
      if let device = options.device, !found.isLocal, found.route.device != device {
        found.route = Route(CIDR(destination, 32), device: device)
        found.nextHop = destination
      }
      decision = found
    case .failure(let reason): return .failure(reason)
    }
    guard let source = options.source ?? sourceAddress(decision, here) else {
      return .failure(.networkUnreachable)
    }
    let mtu = mtu(decision, to: destination, learned: options.discovery != .never, here)
    let fits = 20 + payload.count <= mtu
    if !fits, options.discovery == .require { return .failure(.messageTooLong) }
    var header = IPv4.Header(from: source, to: destination, kind: kind)
    header.timeToLive = options.timeToLive ?? self[here].timeToLive
    header.typeOfService = options.typeOfService
    header.dontFragment = options.discovery != .never && fits
    header.identification = options.identification ?? self[here].identification()
    var packet = Packet(
      header.packet(payload), network: 0, lineage: options.lineage ?? newLineage())
    packet.isLocal = true
    packet.mark = options.mark
    if outbox.observesFrames, let reason = describe() { recordHop(.sent(reason)) }
    recordRoute(decision, here)
    if let reason = sendLocally(packet, decision, here, mtu: mtu) { return .failure(reason) }
    return .success(source)
  }

  /// Runs the OUTPUT hook, routes again if it changed the destination or mark, and sends the packet
  /// (ip_local_out).
  private mutating func sendLocally(
    _ packet: Packet, _ decision: RouteDecision, _ here: NamespaceID, mtu: Int
  ) -> Errno? {
    var packet = packet
    var decision = decision
    var mtu = mtu
    if self[here].hasRules {
      let before = (packet.destination, packet.mark)
      let out = decision.isLocal ? 0 : decision.route.device
      guard let next = hook(.output, packet, here, in: nil, out: out) else {
        return .notPermitted
      }
      packet = next
      if (packet.destination, packet.mark) != before {
        guard case .success(let rerouted) = lookup(packet.destination, in: here) else {
          drop(packet, here, .noRoute(destination: packet.destination))
          return .networkUnreachable
        }
        decision = rerouted
        mtu = self.mtu(rerouted, to: packet.destination, learned: true, here)
        recordRoute(rerouted, here)
      }
    }
    output(packet, decision, here, mtu: mtu)
    return nil
  }

  /// Runs the POSTROUTING hook, fragments if necessary, and sends to the next hop (ip_output,
  /// ip_finish_output).
  mutating func output(
    _ packet: Packet, _ decision: RouteDecision, _ here: NamespaceID, mtu: Int
  ) {
    let out = decision.isLocal ? 0 : decision.route.device
    var packet = packet
    if self[here].hasRules {
      guard let next = hook(.postrouting, packet, here, in: packet.ingress, out: out) else {
        return
      }
      packet = next
    }
    let interface = InterfaceID(here, out)
    guard packet.ipLength > mtu else {
      return sendToNeighbour(packet, interface, nextHop: decision.nextHop)
    }
    if packet.dontFragment {
      drop(packet, here, .fragmentationNeeded(length: packet.ipLength, mtu: mtu))
      return sendICMPError(
        ICMP.unreachable, ICMP.fragmentationNeeded, mtu: mtu, about: packet, here)
    }
    let pieces = fragments(of: packet, mtu: mtu)
    recordHop(.fragmented(mtu: mtu, pieces: pieces.count))
    let savedTrail = pendingHops
    for piece in pieces {
      pendingHops = savedTrail
      sendToNeighbour(piece, interface, nextHop: decision.nextHop)
    }
  }
}
