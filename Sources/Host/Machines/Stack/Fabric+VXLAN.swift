import Simulation
import Wire

/// VXLAN devices (drivers/net/vxlan).
extension Fabric {
  /// Encapsulates a frame and sends it to the remote endpoint in the device's FDB (vxlan_xmit). The
  /// all-zero MAC address is the default entry.
  mutating func encapsulate(_ packet: Packet, _ interface: InterfaceID) {
    guard let tunnel = self[interface]?.tunnel else { return }
    let here: NamespaceID = tunnel.socketHome ?? interface.namespace
    let target = packet.bytes.mac(at: 0)
    let remote: IPv4Address
    if case .remote(let address)? = self[interface]?.forwarding[key: target]?.target {
      remote = address
    } else if let leased = sharedForwarding(target, interface) {
      remote = leased
    } else if case .remote(let address)? = self[interface]?.forwarding[key: .zero]?.target {
      remote = address
    } else {
      return dropSending(packet, interface, .noFDBEntry(mac: target))
    }
    // The route to the remote end may lead back into this tunnel, directly or through other
    // devices (vxlan_xmit_one's ELOOP, and dev_xmit_recursion).
    guard !openTunnels.contains(interface) else {
      return dropSending(packet, interface, .circularRoute(remote: remote))
    }
    guard spendHop(packet, at: interface) else { return }
    openTunnels.append(interface)
    defer { openTunnels.removeLast() }
    recordHop(.encapsulated(target, remote: remote))
    count(interface, sent: packet.bytes.count)
    guard case .success(let decision) = lookup(remote, in: here) else {
      return dropSending(packet, interface, .noRoute(destination: remote))
    }
    let mtu = mtu(decision, to: remote, learned: true, here)
    if packet.ipFrameLength > mtu - VXLAN.overhead, packet.isIPv4 {
      learnMTU(mtu - VXLAN.overhead, to: packet.destination, interface.namespace)
    }
    let inner = packet.bytes
    var payload: [UInt8] = []
    payload.reserveCapacity(inner.count + 16)
    payload.append16(flowPort(packet, here))
    payload.append16(tunnel.port)
    payload.append16(UInt16(truncatingIfNeeded: inner.count + 16))
    payload.append16(0)
    VXLAN.Header(identifier: tunnel.identifier).emit(into: &payload)
    payload.append(contentsOf: inner)
    let source = tunnel.local == .any ? sourceAddress(decision, here) ?? .any : tunnel.local
    UDP.rechecksum(&payload, 0..<payload.count, from: source, to: remote)
    var options = SendOptions()
    options.discovery = .never
    options.source = source
    options.lineage = packet.lineage
    options.mark = packet.mark
    send(payload, kind: IPv4.udp, to: remote, options, here)
  }

  /// The outer UDP source port: a hash of the inner flow, so that a flow stays on one path
  /// (udp_flow_src_port).
  private func flowPort(_ packet: Packet, _ here: NamespaceID) -> UInt16 {
    guard packet.isIPv4, packet.bytes.count >= packet.networkOffset + 20 else { return 32_768 }
    let ends = [packet.source.bits, packet.destination.bits].sorted()
    var ports: UInt32 = 0
    let at = packet.transportOffset
    if [IPv4.udp, IPv4.tcp].contains(packet.kind), !packet.isFragment,
      packet.bytes.count >= at + 4
    {
      let pair = [packet.bytes.number16(at: at), packet.bytes.number16(at: at + 2)].sorted()
      ports = UInt32(pair[0]) << 16 | UInt32(pair[1])
    }
    let direction: UInt64 = packet.kind == IPv4.tcp ? UInt64(packet.source.bits) : 0
    var mixer = Random(
      seed: seed ^ UInt64(ends[0]) << 32 ^ UInt64(ends[1]) ^ UInt64(ports) << 13
        ^ UInt64(packet.kind) ^ direction << 7)
    return UInt16(32_768 + mixer.below(28_232))
  }

  package func hasTunnelSocket(port: UInt16, _ here: NamespaceID) -> Bool {
    tunnels(withSocketIn: here).contains {
      self[$0]?.tunnel?.port == port && self[$0]?.isUp == true
    }
  }

  func hasTunnel(like tunnel: Device.VXLANTunnel, withSocketIn here: NamespaceID) -> Bool {
    tunnels(withSocketIn: here).contains {
      self[$0]?.tunnel?.identifier == tunnel.identifier && self[$0]?.tunnel?.port == tunnel.port
    }
  }

  /// Decapsulates a frame and receives it on the VXLAN device (vxlan_rcv).
  mutating func decapsulate(
    _ packet: Packet, _ view: UDP.View, _ outer: IPv4.View, _ here: NamespaceID
  ) {
    guard let header = try? VXLAN.View(packet.bytes, view.payload), header.payload.count >= 14
    else {
      return drop(packet, here, .malformedVXLAN)
    }
    let found: InterfaceID? = tunnels(withSocketIn: here).first {
      let tunnel: Device.VXLANTunnel? = self[$0]?.tunnel
      return tunnel?.identifier == header.identifier && tunnel?.port == view.destinationPort
    }
    guard let interface = found, self[interface]?.isUp == true else {
      return drop(packet, here, .noVXLANDevice(vni: header.identifier))
    }
    var inner = Packet(Array(packet.bytes[header.payload]), network: 14, lineage: packet.lineage)
    inner.mark = packet.mark
    let source = inner.bytes.mac(at: 6)
    guard source != self[interface]?.mac else {
      return drop(packet, here, .ownFrame)
    }
    let isStatic: Bool = self[interface]?.forwarding[key: source]?.isPermanent == true
    if self[interface]?.tunnel?.learning == true, !source.isMulticast, !isStatic {
      let entry = ForwardingEntry(
        mac: source, target: .remote(outer.source), isPermanent: false, updated: now)
      self[interface]?.forwarding.set(source, entry)
    }
    recordHop(.decapsulated(by: self[interface.namespace].deviceName(interface.device)))
    receive(inner, at: interface)
  }
}

extension Packet {
  /// The length of the frame without its Ethernet header.
  fileprivate var ipFrameLength: Int { bytes.count - networkOffset }
}
