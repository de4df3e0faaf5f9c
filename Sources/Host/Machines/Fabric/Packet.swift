import Wire

/// A packet in the stack with its metadata, like the kernel's `sk_buff`.
package struct Packet: Sendable {
  /// The frame, or the bare IP packet of a TUN device.
  package var bytes: [UInt8]
  /// The offset of the network header: 14 after an Ethernet header, or 0 for a bare IP packet.
  package var networkOffset: Int
  /// Identifies the original packet that this one derives from. Forwarding and encapsulation keep
  /// it.
  package var lineage: UInt64
  /// The netfilter mark (fwmark).
  var mark: UInt32 = 0
  /// The packet's conntrack entry and direction.
  var tracked: Tracked?
  /// The ingress device, which netfilter needs.
  var ingress: DeviceIndex?
  /// The ingress bridge port, while a bridged packet traverses the IP hooks.
  var bridgeIngress: DeviceIndex?
  /// The source MAC address that a bridged packet keeps when it is sent on after DNAT.
  var bridgedSource: MACAddress?
  /// The decisions recorded so far, while the packet waits for ARP resolution.
  var decisions: [Hop] = []
  /// True if this host generated the packet.
  var isLocal = false
  /// True if the bridge has already run the PREROUTING hook.
  var hasVisitedPrerouting = false

  package init(_ bytes: [UInt8], network: Int, lineage: UInt64) {
    self.bytes = bytes
    self.networkOffset = network
    self.lineage = lineage
  }

  /// The total length from the IP header, which excludes any padding.
  var ipLength: Int { Int(bytes.number16(at: networkOffset + 2)) }
  var source: IPv4Address { bytes.address(at: networkOffset + 12) }
  var destination: IPv4Address { bytes.address(at: networkOffset + 16) }
  var timeToLive: UInt8 { bytes[networkOffset + 8] }
  /// The IP protocol number.
  var kind: UInt8 { bytes[networkOffset + 9] }
  var dontFragment: Bool { bytes[networkOffset + 6] & 0x40 != 0 }
  var isFragment: Bool { bytes.number16(at: networkOffset + 6) & 0x3FFF != 0 }
  /// The offset of the transport header.
  var transportOffset: Int { networkOffset + Int(bytes[networkOffset] & 15) * 4 }
  var isIPv4: Bool { networkOffset == 0 || bytes.number16(at: 12) == Ethernet.ipv4 }

  /// The bare IP packet.
  var datagram: [UInt8] {
    networkOffset == 0 && bytes.count == ipLength
      ? bytes : Array(bytes[networkOffset..<networkOffset + ipLength])
  }
}
