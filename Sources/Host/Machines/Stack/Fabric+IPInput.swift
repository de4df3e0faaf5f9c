import Simulation
import Wire

/// The input path of IPv4 packets (net/ipv4/ip_input.c).
extension Fabric {
  mutating func ipInput(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    do {
      let view = try IPv4.View(packet.bytes, packet.networkOffset..<packet.bytes.count)
      guard view.isChecksumValid else { return drop(packet, here, .badChecksum) }
    } catch { return drop(packet, here, .malformedIPv4(detail: error.reason)) }
    var packet = packet
    if self[here].hasRules, !packet.hasVisitedPrerouting {
      guard let next = prerouting(packet, interface) else { return }
      packet = next
    }
    packet.bridgeIngress = nil
    route(packet, interface)
  }

  /// Delivers a packet locally, forwards it or drops it (ip_route_input).
  mutating func route(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    let destination = packet.destination
    guard !isMartian(packet, interface) else {
      return drop(packet, here, .martianSource(address: packet.source))
    }
    if destination == .broadcast || destination.isMulticast
      || self[here].broadcastDevice(destination) != nil
    {
      return deliver(packet, interface)
    }
    if let device = self[here].localDevice(destination) {
      // Only the loopback device accepts packets for 127.0.0.0/8, unless route_localnet is set.
      guard
        device != 0 || interface.device == 0 || !destination.isLoopback
          || routesLocalnet(interface)
      else {
        return drop(packet, here, .martianDestination(address: destination))
      }
      return deliver(packet, interface)
    }
    guard self[here].isForwarding else {
      return drop(packet, here, .forwardingDisabled(destination: destination))
    }
    forward(packet, interface)
  }

  /// True if route_localnet is set. The setting for `all` also covers devices that are added later.
  private func routesLocalnet(_ interface: InterfaceID) -> Bool {
    self[interface]?.settings.routeLocalnet == true
      || self[interface.namespace].settings.contains {
        $0.name == "net.ipv4.conf.all.route_localnet" && $0.value != "0"
      }
  }

  /// True if the source address is invalid on this interface, or fails rp_filter
  /// (fib_validate_source).
  private func isMartian(_ packet: Packet, _ interface: InterfaceID) -> Bool {
    let source = packet.source
    guard interface.device != 0 else { return false }
    let settings = self[interface]?.settings ?? Device.Settings()
    if source.isLoopback || source.isMulticast || source == .broadcast {
      return !(source.isLoopback && routesLocalnet(interface))
    }
    if source != .any, self[interface.namespace].localDevice(source) != nil {
      return !settings.acceptLocal
    }
    guard settings.reversePathFilter > 0, source != .any else { return false }
    guard case .success(let reverse) = lookup(source, in: interface.namespace) else { return true }
    return settings.reversePathFilter == 1 && reverse.route.device != interface.device
  }

  /// Forwards a packet (ip_forward). The order of the checks determines what an ICMP error quotes.
  private mutating func forward(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    let destination = packet.destination
    let decision: RouteDecision
    switch lookup(destination, in: here) {
    case .success(let found): decision = found
    case .failure(let reason): return refuse(packet, reason, here)
    }
    recordRoute(decision, here)
    guard packet.timeToLive > 1 else {
      drop(packet, here, .ttlExceeded)
      return sendICMPError(ICMP.timeExceeded, 0, about: packet, here)
    }
    let mtu = mtu(decision, to: destination, learned: false, here)
    if packet.ipLength > mtu, packet.dontFragment {
      drop(packet, here, .fragmentationNeeded(length: packet.ipLength, mtu: mtu))
      return sendICMPError(
        ICMP.unreachable, ICMP.fragmentationNeeded, mtu: mtu, about: packet, here)
    }
    var packet = packet
    let before = packet.timeToLive
    let after = IPv4.decrementTimeToLive(&packet.bytes, at: packet.networkOffset)
    recordHop(.timeToLive(from: before, to: after, by: .kernel))
    if self[here].hasRules {
      let out = decision.route.device
      guard let next = hook(.forward, packet, here, in: interface.device, out: out) else { return }
      packet = next
    }
    output(packet, decision, here, mtu: mtu)
  }

  /// Drops a packet that has no usable route, and sends the matching ICMP error.
  private mutating func refuse(_ packet: Packet, _ reason: Errno, _ here: NamespaceID) {
    drop(packet, here, .noRoute(destination: packet.destination))
    switch reason {
    case .networkUnreachable:
      sendICMPError(ICMP.unreachable, ICMP.netUnreachable, about: packet, here)
    case .hostUnreachable:
      sendICMPError(ICMP.unreachable, ICMP.hostUnreachable, about: packet, here)
    case .permission:
      sendICMPError(ICMP.unreachable, ICMP.adminProhibited, about: packet, here)
    default: break
    }
  }

  /// Delivers a packet to this host's transport layer (ip_local_deliver).
  mutating func deliver(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    var packet = packet
    if packet.isFragment {
      guard let whole = reassemble(packet, here) else { return }
      packet = whole
    }
    if self[here].hasRules {
      guard let next = hook(.input, packet, here, in: interface.device, out: nil) else { return }
      packet = next
    }
    switch packet.kind {
    case IPv4.icmp: icmpInput(packet, interface)
    case IPv4.udp: udpInput(packet, interface)
    case IPv4.tcp: tcpInput(packet, interface)
    default:
      drop(packet, here, .unknownProtocol(number: packet.kind))
      sendICMPError(ICMP.unreachable, 2, about: packet, here)
    }
  }
}
