import Resources
import Wire

/// One allow rule. Calico converts a NetworkPolicy rule into one of these for each peer and
/// protocol (`k8sRuleToCalico`).
struct CalicoRule: Sendable {
  enum Direction: String, Sendable { case ingress, egress }

  /// The protocol: `tcp`, `udp` or `sctp`, or nil for any.
  let kind: String?
  let direction: Direction
  var selector: CalicoSelector?
  /// The CIDR of an `ipBlock` peer; empty for other peers.
  var network = ""
  var exceptions: [String] = []
  var ports: [ClosedRange<UInt16>] = []
  var namedPorts: [String] = []

  /// The IP protocol number for a protocol name.
  static func number(of kind: String) -> UInt8 {
    switch kind {
    case "udp": IPv4.udp
    case "sctp": 132
    default: IPv4.tcp
    }
  }

  static func rules(
    _ peers: [NetworkPolicyPeer], _ ports: [NetworkPolicyPort], _ direction: Direction,
    in namespace: String
  ) -> [CalicoRule] {
    let kinds = Set(ports.map(\.kind)).sorted { $0.precedes($1) }
    let all: [CalicoRule] =
      kinds.isEmpty
      ? [CalicoRule(kind: nil, direction: direction)]
      : kinds.map { kind in
        var rule = CalicoRule(kind: kind, direction: direction)
        rule.setPorts(ports.filter { $0.kind == kind })
        return rule
      }
    if peers.isEmpty { return all }
    return all.flatMap { rule in
      peers.compactMap { peer in
        var rule = rule
        guard let block = peer.ipBlock else {
          rule.selector = CalicoSelector(peer, in: namespace)
          return rule
        }
        // Only IPv4 rules are generated.
        if block.cidr.contains(":") { return nil }
        rule.network = block.cidr
        rule.exceptions = block.except.filter { !$0.contains(":") }
        return rule
      }
    }
  }

  /// Sets the rule's ports, merging adjacent and overlapping ranges (`SimplifyPorts`). An entry
  /// without a port allows all ports.
  private mutating func setPorts(_ all: [NetworkPolicyPort]) {
    if all.contains(where: { $0.port == nil }) { return }
    for port in all {
      switch port.port {
      case .int(let number)?:
        let first = UInt16(clamping: number)
        let last = port.endPort.map { UInt16(clamping: $0) } ?? first
        ports.append(first...max(first, last))
      case .string(let name)?:
        if let number = UInt16(name) {
          ports.append(number...number)
        } else {
          namedPorts.append(name)
        }
      case nil: break
      }
    }
    ports = ports.sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) { joined, range in
      if let last = joined.last, Int(range.lowerBound) <= Int(last.upperBound) + 1 {
        joined[joined.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
      } else {
        joined.append(range)
      }
    }
  }

  /// The IP set of the peer pods. An egress rule with only named ports needs none, because its port
  /// sets are already limited to those pods (`ruleToParsedRule`).
  var podSet: CalicoSet? {
    guard let selector, direction == .ingress || !ports.isEmpty || namedPorts.isEmpty else {
      return nil
    }
    return CalicoSet(selector: selector)
  }

  /// An IP set of addresses and ports for each named port.
  var portSets: [CalicoSet] {
    namedPorts.map { name in
      CalicoSet(
        selector: direction == .egress ? selector : nil, port: (kind: kind ?? "tcp", name: name))
    }
  }

  var sets: [CalicoSet] { [podSet].compactMap { $0 } + portSets }
}

extension NetworkPolicyPort {
  fileprivate var kind: String { (self.protocol ?? "TCP").lowercased() }
}
