import Simulation
import Wire

/// A frame that crossed an interface, with the decisions that led there.
package struct FrameObservation: Sendable {
  package enum Direction: String, Hashable, Sendable {
    case incoming = "in"
    case outgoing = "out"
  }
  package let at: Instant
  package let interface: InterfaceID
  package internal(set) var host: String
  package let device: String
  package let direction: Direction
  package let link: Link
  package let bytes: [UInt8]
  package let lineage: UInt64
  /// The decisions since the packet's last interface, in order.
  package internal(set) var hops: [Hop]

  /// `HOST/INTERFACE`.
  package var interfaceLabel: String { "\(host)/\(device)" }

  /// A copy with `hop` inserted before the other decisions.
  func prepending(by hop: Hop) -> FrameObservation {
    var frame: FrameObservation = self
    frame.hops.insert(hop, at: 0)
    return frame
  }

  /// A description of the decisions, for the frame's comment in a capture file.
  package var comment: String {
    if hops.isEmpty {
      return direction == .incoming
        ? "comes in at \(interfaceLabel)" : "leaves by \(interfaceLabel)"
    }
    return hops.map(\.text).joined(separator: "; ")
  }
}

/// One decision about a packet, such as the route, neighbor entry or iptables rule that matched.
/// Its text imitates the tool that lists that table.
package enum Hop: Sendable {
  /// What forwards a packet and decrements its TTL.
  package enum Forwarder: String, Sendable {
    case kernel = "the kernel"
    case flanneld
  }

  case sent(SendReason)
  case route(RouteDecision, device: String)
  case neighbour(IPv4Address, MACAddress, Neighbour.State)
  case resolving(IPv4Address, device: String)
  case forwarding(MACAddress, port: String)
  case flooded(MACAddress)
  case toBridge(String)
  case timeToLive(from: UInt8, to: UInt8, by: Forwarder)
  case encapsulated(MACAddress, remote: IPv4Address)
  case decapsulated(by: String)
  case lease(CIDR, IPv4Address)
  case fragmented(mtu: Int, pieces: Int)
  case reassembled
  case netfilter(table: String, chain: String, rule: String)
  case translated(isSource: Bool, from: IPv4Address, to: IPv4Address)
  /// A proxy has read a request and opens a connection of its own for it.
  case relayed(request: String, to: String)
  case delivered(Recipient)
  /// The frame crossed a veth pair from this host and device.
  case wire(from: String, String)
  case dropped(DropReason)

  package var text: String {
    switch self {
    case .sent(let reason): reason.description
    case .route(let decision, let device): "route \(decision.route.text(device: device))"
    case .neighbour(let address, let mac, let state):
      "neighbor \(address) lladdr \(mac) \(state.rawValue)"
    case .resolving(let address, let device): "no neighbor \(address) on \(device): ARP request"
    case .forwarding(let mac, let port): "fdb \(mac) dev \(port)"
    case .flooded(let mac):
      mac.isMulticast ? "\(mac) is flooded to all ports" : "no fdb entry for \(mac): flooded"
    case .toBridge(let name): "addressed to \(name) itself: passed to the IP stack"
    case .timeToLive(let from, let to, let by): "TTL \(from) to \(to) by \(by.rawValue)"
    case .encapsulated(let mac, let remote): "fdb \(mac) dst \(remote): encapsulated in VXLAN"
    case .decapsulated(let by): "decapsulated by \(by)"
    case .lease(let subnet, let node): "lease \(subnet) is node \(node)"
    case .fragmented(let mtu, let pieces): "MTU \(mtu): \(pieces) fragments"
    case .reassembled: "reassembled"
    case .netfilter(let table, let chain, let rule): "\(table) \(chain): \(rule)"
    case .translated(let isSource, let from, let to):
      "\(isSource ? "source" : "destination") \(from) becomes \(to) (conntrack)"
    case .relayed(let request, let to): "\(request) proxied to \(to)"
    case .delivered(let to): "delivered to \(to)"
    case .wire(let host, let device): "the other end of \(host)/\(device)"
    case .dropped(let why): "dropped: \(why)"
    }
  }
}

/// A packet drop, which no interface shows.
package struct DropObservation: Sendable {
  package let at: Instant
  package let namespace: NamespaceID
  package let packet: Packet
  package let reason: DropReason

  package var lineage: UInt64 { packet.lineage }

  /// The packet's addresses, protocol and destination port (0 for ICMP); nil if it is not IPv4.
  package var flow: (from: IPv4Address, to: IPv4Address, transport: String, port: UInt16)? {
    guard packet.bytes.count > packet.networkOffset + 20, packet.isIPv4 else { return nil }
    let transport: String? = [IPv4.tcp: "TCP", IPv4.udp: "UDP"][packet.kind]
    let hasPort: Bool = transport != nil && packet.bytes.count >= packet.transportOffset + 4
    let port: UInt16 = hasPort ? packet.bytes.number16(at: packet.transportOffset + 2) : 0
    return (packet.source, packet.destination, transport ?? "ICMP", port)
  }
}

extension Route {
  /// As `ip route` prints it, without the trailing space.
  package func text(device: String) -> String {
    var words: [String] = []
    if kind != .unicast { words.append(kind.rawValue) }
    switch destination.length {
    case 0: words.append("default")
    case 32: words.append("\(destination.address)")
    default: words.append("\(destination)")
    }
    if let gateway { words += ["via", "\(gateway)"] }
    if kind == .unicast || kind == .local || kind == .broadcast { words += ["dev", device] }
    if origin != .boot { words += ["proto", origin.rawValue] }
    switch scope {
    case .link where kind != .unreachable && kind != .blackhole && kind != .prohibit:
      words += ["scope", "link"]
    case .host: words += ["scope", "host"]
    default: break
    }
    if let source { words += ["src", "\(source)"] }
    if metric != 0 { words += ["metric", "\(metric)"] }
    if let mtu { words += ["mtu", "\(mtu)"] }
    if isOnLink { words.append("onlink") }
    return words.joined(separator: " ")
  }
}
