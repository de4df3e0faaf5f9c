import Simulation
import Wire

/// Simulated latencies, in microseconds.
enum LinkTiming {
  static let veth: Int64 = 4
  /// Between two machines.
  static let underlay: Int64 = 30
  static let loopback: Int64 = 3
  /// From a system call's result until its process runs.
  static let wakeup: Int64 = 15
  /// Until flanneld's UDP backend reads a packet.
  static let relay: Int64 = 60
  /// From a link coming up until its bridge port forwards.
  static let linkwatch: Int64 = 800
}

extension Fabric {
  /// Handles a frame that arrives from the other end of a link. It resets the packet's per-host
  /// state.
  mutating func arrive(_ packet: Packet, at interface: InterfaceID) {
    if slots[interface.namespace.index].live.isEmpty {
      guard needsMaterializing(packet, interface.namespace) else { return }
      materialize(interface.namespace)
    }
    pendingHops = []
    var packet = packet
    // Keep the conntrack entry across loopback, because a translated packet would no longer match
    // it.
    if interface.device != 0 { packet.tracked = nil }
    packet.mark = 0
    packet.isLocal = false
    packet.hasVisitedPrerouting = false
    if outbox.observesFrames, case .veth(let peer)? = self[interface]?.kind,
      let end = self[peer]?.name
    {
      recordHop(.wire(from: self[peer.namespace].name, end))
    }
    receive(packet, at: interface)
  }

  /// Receives a frame on a device (netif_receive_skb).
  mutating func receive(_ packet: Packet, at interface: InterfaceID) {
    guard self[interface]?.isUp == true else {
      return drop(packet, interface.namespace, .interfaceDown)
    }
    observe(packet, at: interface, .incoming)
    count(interface, received: packet.bytes.count)
    var packet = packet
    packet.ingress = interface.device
    if self[interface]?.port != nil {
      bridgeInput(packet, interface)
    } else {
      input(packet, interface)
    }
  }

  /// Passes a received frame to ARP or IP, by its EtherType (ip_rcv, arp_rcv).
  mutating func input(_ packet: Packet, _ interface: InterfaceID) {
    guard let deviceMAC = self[interface]?.mac, let isEthernet = self[interface]?.isEthernet else {
      return
    }
    if isEthernet {
      guard packet.bytes.count >= 14 else {
        return drop(packet, interface.namespace, .truncatedFrame)
      }
      let target = packet.bytes.mac(at: 0)
      let isForUs = target == deviceMAC || target.isMulticast || packet.bridgeIngress != nil
      if !isForUs {
        return drop(packet, interface.namespace, .otherHost(mac: target))
      }
      switch packet.bytes.number16(at: 12) {
      case Ethernet.arp: return arpInput(packet, interface)
      case Ethernet.ipv4: break
      default: return drop(packet, interface.namespace, .unknownEtherType)
      }
    }
    ipInput(packet, interface)
  }

  /// Sends a frame on a device (dev_queue_xmit). If `isSeen` is false, captures do not show it.
  mutating func transmit(_ packet: Packet, on interface: InterfaceID, isSeen: Bool = true) {
    guard let kind = self[interface]?.kind else { return }
    guard self[interface]?.isUp == true else {
      return drop(packet, interface.namespace, .interfaceDown)
    }
    if isSeen { observe(packet, at: interface, .outgoing) }
    switch kind {
    case .loopback:
      count(interface, sent: packet.bytes.count)
      var packet = packet
      packet.isLocal = false
      schedule(.frame(interface, packet), after: LinkTiming.loopback)
    case .dummy:
      count(interface, sent: packet.bytes.count)
      drop(packet, interface.namespace, .dummyDevice)
    case .veth(let peer): transmitVeth(packet, interface, to: peer)
    case .bridge:
      count(interface, sent: packet.bytes.count)
      bridgeTransmit(packet, interface)
    case .vxlan: encapsulate(packet, interface)
    case .tun: tunTransmit(packet, interface)
    }
  }

  /// Sends a frame to a veth's peer (veth_xmit). It is dropped if it exceeds the peer's MTU plus 18
  /// bytes for the Ethernet header and a VLAN tag (is_skb_forwardable).
  private mutating func transmitVeth(
    _ packet: Packet, _ interface: InterfaceID, to peer: InterfaceID
  ) {
    guard self[interface]?.hasCarrier == true else {
      return dropSending(packet, interface, .linkDown)
    }
    var delay = LinkTiming.veth
    if slots[peer.namespace.index].live.isEmpty {
      guard packet.bytes.count <= (slots[peer.namespace.index].plan?.mtu ?? 1500) + 18 else {
        return dropSending(packet, interface, .exceedsPlannedPeerMTU)
      }
    } else {
      guard self[peer]?.isUp == true, let mtu = self[peer]?.mtu else {
        return dropSending(packet, interface, .peerDown)
      }
      guard packet.bytes.count <= mtu + 18 else {
        return dropSending(packet, interface, .exceedsPeerMTU(mtu: mtu))
      }
      let machine = self[interface.namespace].machine
      let peerMachine = self[peer.namespace].machine
      if peerMachine != machine {
        guard machines[machine.index].isPlugged, machines[peerMachine.index].isPlugged else {
          return dropSending(packet, interface, .cableUnplugged)
        }
        delay = LinkTiming.underlay
      }
    }
    count(interface, sent: packet.bytes.count)
    schedule(.frame(peer, packet), after: delay)
  }

  mutating func dropSending(
    _ packet: Packet, _ interface: InterfaceID, _ reason: DropReason
  ) {
    self[interface]?.statistics.sentDropped += 1
    drop(packet, interface.namespace, reason)
  }

  mutating func count(_ interface: InterfaceID, received bytes: Int) {
    self[interface]?.statistics.receivedPackets += 1
    self[interface]?.statistics.receivedBytes += UInt64(bytes)
  }

  mutating func count(_ interface: InterfaceID, sent bytes: Int) {
    self[interface]?.statistics.sentPackets += 1
    self[interface]?.statistics.sentBytes += UInt64(bytes)
  }
}
