import Wire

/// What a hand-built network lacks for a packet and its reply to arrive.
package enum MissingPiece: Hashable, Sendable {
  case linkDown(InterfaceID)
  /// The namespace has only its loopback device.
  case noLink(NamespaceID)
  /// A veth end that is not on the machine's bridge.
  case looseEnd(InterfaceID, bridge: String)
  case noAddress(InterfaceID)
  /// An address without a prefix length is a /32, which gives no route to any neighbor.
  case noPrefix(InterfaceID)
  /// Two interfaces have a route to the same subnet, and the one that wins leads elsewhere.
  case competingRoutes(used: InterfaceID, other: InterfaceID)
  /// A bridge receives all frames of its ports, so an address on a port is unreachable.
  case addressOnPort(InterfaceID)
  /// Nothing on the link behind the interface answers ARP for the address.
  case noNeighbor(IPv4Address, behind: InterfaceID)
  case noRoute(NamespaceID, to: IPv4Address, isReply: Bool)
  /// The default route leads to a gateway that has no route either.
  case onlyDefaultRoute(NamespaceID, to: IPv4Address, isReply: Bool)
  /// The packet leaves the machine without SNAT, and the outside has no route to its source
  /// address.
  case noNAT(NamespaceID, source: IPv4Address)
  case forwardingOff(NamespaceID)
  case firewall(NamespaceID, DropVerdict)
  case noTunnel(NamespaceID)
  case noTunnelRemote(InterfaceID)
  /// The receiving device has another ID or port than the packet.
  case tunnelID(InterfaceID, sent: UInt32)
  case tunnelPort(InterfaceID, sent: UInt16)

  package enum DropVerdict: Hashable, Sendable {
    case policy(table: String, chain: String)
    case rule(table: String, chain: String)
    case rejection
  }
}
