import Wire

/// Detects commands that would affect traffic between cluster components on a real node. Here that
/// traffic is simulated as events, which firewalls, links and captures never see, so the command
/// gets a note.
enum ComponentTraffic {
  /// The ports of the API server, etcd and the kubelet.
  static let ports: [UInt16] = [6443, 2379, 2380, 10250]
  static let chains: [String] = ["INPUT", "OUTPUT", "PREROUTING"]
  private static let uplink: String = "eth0"

  /// True if a change would disconnect the node from the network.
  static func isCut(by change: NetworkChange) -> Bool {
    switch change {
    case .setUp(let device, false), .deleteAddress(_, let device), .flushAddresses(let device):
      device == uplink
    case .flushRoutes(let device): device == nil || device == uplink
    default: false
    }
  }

  /// True if a rule could drop or reject TCP traffic on one of `ports`.
  static func mayBeBlocked(by rule: Rule) -> Bool {
    switch rule.target {
    case .drop, .reject: break
    default: return false
    }
    if let kind = rule.kind, (kind.value == IPv4.tcp) == kind.isInverted { return false }
    return rule.matches.allSatisfy { match in
      switch match {
      case .ports(_, let source, let destination):
        guard let range = destination ?? source else { return true }
        return ports.contains { range.value.contains($0) != range.isInverted }
      case .multiport(_, let ranges, let isInverted):
        return ports.contains { port in ranges.contains { $0.contains(port) } != isInverted }
      default: return true
      }
    }
  }
}

extension HostSystem {
  /// On a cluster's node, reports that the command cannot block or see the components' requests.
  mutating func reportComponentTraffic() {
    guard fabric.space(namespace).proxy != nil else { return }
    report(NetworkToolLimitations.components["kubelet, kube-apiserver, etcd"])
  }
}
