import Simulation
import Wire

/// The Linux bridge (net/bridge): learning, ageing, flooding, hairpin.
extension Fabric {
  /// Handles a frame that arrives on a bridge port (br_handle_frame).
  mutating func bridgeInput(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    guard let port = self[interface]?.port, self[InterfaceID(here, port.bridge)]?.isUp == true
    else { return drop(packet, here, .bridgeDown) }
    guard port.isForwarding else { return drop(packet, here, .ingressPortNotForwarding) }
    guard packet.bytes.count >= 14 else { return drop(packet, here, .noEthernetHeader) }
    let source = packet.bytes.mac(at: 6)
    guard !source.isMulticast else { return drop(packet, here, .multicastSource) }
    guard spendHop(packet, at: InterfaceID(here, port.bridge)) else { return }
    if port.learning { learn(source, on: interface.device, bridge: port.bridge, here) }
    var packet = packet
    packet.bridgeIngress = interface.device
    if self[here].hasRules, self[here].bridgeCallsNetfilter, packet.isIPv4 {
      guard let next = bridgePrerouting(packet, interface, bridge: port.bridge) else { return }
      packet = next
    }
    bridgeDecide(packet, from: interface.device, bridge: port.bridge, here)
  }

  private mutating func learn(
    _ mac: MACAddress, on port: DeviceIndex, bridge: DeviceIndex, _ here: NamespaceID
  ) {
    let now = now
    guard let position = self[InterfaceID(here, bridge)]?.forwarding.position(of: mac) else {
      self[InterfaceID(here, bridge)]?.forwarding.set(
        mac,
        ForwardingEntry(mac: mac, target: .port(port), isPermanent: false, updated: now))
      return
    }
    guard let entry = self[InterfaceID(here, bridge)]?.forwarding[position], !entry.isPermanent
    else {
      return
    }
    self[InterfaceID(here, bridge)]?.forwarding[position].target = .port(port)
    self[InterfaceID(here, bridge)]?.forwarding[position].updated = now
  }

  /// The forwarding database (FDB) entry for a MAC address; nil if it is missing or has aged out.
  func forwardingEntry(
    _ mac: MACAddress, bridge: DeviceIndex, _ here: NamespaceID
  ) -> ForwardingEntry? {
    let interface = InterfaceID(here, bridge)
    guard let entry = self[interface]?.forwarding[key: mac] else { return nil }
    guard !entry.isPermanent else { return entry }
    let limit = (self[interface]?.bridge?.ageingSeconds ?? 300) * 1_000_000
    return now.microseconds - entry.updated.microseconds > limit ? nil : entry
  }

  /// Forwards a frame to one port, floods it, or passes it up to the host (br_handle_frame_finish).
  mutating func bridgeDecide(
    _ packet: Packet, from port: DeviceIndex, bridge: DeviceIndex, _ here: NamespaceID
  ) {
    let target = packet.bytes.mac(at: 0)
    if target.isMulticast {
      let savedTrail = pendingHops
      recordHop(.sent(.bridgeBroadcast))
      bridgeUp(packet, bridge, here)
      pendingHops = savedTrail
      return flood(packet, from: port, bridge: bridge, here)
    }
    if self[InterfaceID(here, bridge)]?.promiscuity ?? 0 > 0 { bridgePeek(packet, bridge, here) }
    switch forwardingEntry(target, bridge: bridge, here)?.target {
    case .local:
      recordHop(.toBridge(self[here].deviceName(bridge)))
      if self[InterfaceID(here, bridge)]?.promiscuity ?? 0 == 0 {
        bridgeUp(packet, bridge, here)
      } else {
        input(withBridgeIngress(packet, bridge), InterfaceID(here, bridge))
      }
    case .port(let out):
      recordHop(.forwarding(target, port: self[here].deviceName(out)))
      bridgeForward(packet, from: port, to: out, here)
    default: flood(packet, from: port, bridge: bridge, here)
    }
  }

  /// The packet with the bridge device, instead of the port, as its ingress interface.
  private func withBridgeIngress(_ packet: Packet, _ bridge: DeviceIndex) -> Packet {
    var packet = packet
    packet.ingress = bridge
    return packet
  }

  /// Passes a frame up to the host's stack through the bridge device (br_pass_frame_up).
  private mutating func bridgeUp(_ packet: Packet, _ bridge: DeviceIndex, _ here: NamespaceID) {
    let interface = InterfaceID(here, bridge)
    observe(packet, at: interface, .incoming)
    count(interface, received: packet.bytes.count)
    input(withBridgeIngress(packet, bridge), interface)
  }

  /// A promiscuous bridge shows its packet sockets frames that are addressed to others.
  private mutating func bridgePeek(_ packet: Packet, _ bridge: DeviceIndex, _ here: NamespaceID) {
    let savedTrail = pendingHops
    observe(packet, at: InterfaceID(here, bridge), .incoming)
    pendingHops = savedTrail
  }

  private mutating func flood(
    _ packet: Packet, from port: DeviceIndex?, bridge: DeviceIndex, _ here: NamespaceID
  ) {
    recordHop(.flooded(packet.bytes.mac(at: 0)))
    let savedTrail = pendingHops
    for out in self[InterfaceID(here, bridge)]?.bridge?.ports ?? [] {
      guard out != port || self[InterfaceID(here, out)]?.port?.hairpin == true else { continue }
      guard self[InterfaceID(here, out)]?.port?.flood == true || packet.bytes.mac(at: 0).isMulticast
      else { continue }
      pendingHops = savedTrail
      bridgeForward(packet, from: port, to: out, here)
    }
    pendingHops = []
  }

  /// Sends a frame out of the port `out`. `port` is its ingress port, or nil if the host sent it
  /// (should_deliver, br_forward, br_dev_queue_push_xmit).
  mutating func bridgeForward(
    _ packet: Packet, from port: DeviceIndex?, to out: DeviceIndex, _ here: NamespaceID
  ) {
    let interface = InterfaceID(here, out)
    guard let state = self[interface]?.port, let mtu = self[interface]?.mtu else { return }
    guard out != port || state.hairpin else {
      let name = self[here].deviceName(out)
      return drop(packet, here, .hairpinDisabled(port: name))
    }
    guard !isPartitioned(port, out, here) else { return drop(packet, here, .partition) }
    guard state.isForwarding, self[interface]?.isRunning == true else {
      return drop(packet, here, .egressPortNotForwarding(port: self[here].deviceName(out)))
    }
    var packet = packet
    if port != nil, self[here].hasRules, self[here].bridgeCallsNetfilter, packet.isIPv4 {
      guard let next = bridgePostrouting(packet, from: port, to: out, bridge: state.bridge, here)
      else { return }
      packet = next
    }
    packet.bridgeIngress = nil
    // Allow for the 14-byte Ethernet header and a 4-byte VLAN tag.
    guard packet.bytes.count <= mtu + 18 else {
      return drop(packet, here, .exceedsPortMTU(port: self[here].deviceName(out)))
    }
    transmit(packet, on: interface)
  }

  /// Handles a frame that the host sends through the bridge device (br_dev_xmit).
  mutating func bridgeTransmit(_ packet: Packet, _ interface: InterfaceID) {
    let here = interface.namespace
    let target = packet.bytes.mac(at: 0)
    let port = packet.bridgeIngress
    switch target.isMulticast
      ? nil : forwardingEntry(target, bridge: interface.device, here)?.target
    {
    case .port(let out):
      recordHop(.forwarding(target, port: self[here].deviceName(out)))
      bridgeForward(packet, from: port, to: out, here)
    case .local: drop(packet, here, .bridgeAddress(mac: target))
    default: flood(packet, from: port, bridge: interface.device, here)
    }
  }

  /// Puts a port into the forwarding state, once its link-up event is processed
  /// (br_port_carrier_check).
  mutating func portForwards(_ interface: InterfaceID) {
    guard let device = self[interface], device.isRunning else { return }
    self[interface.namespace].devices[interface.device]?.port?.isForwarding = true
  }
}
