import Wire

/// The rules that kube-proxy writes on the nodes of a cluster: one rule set that they share, and
/// the ports whose rules differ by node.
package struct ProxyRules: Sendable {
  static let markChain = "KUBE-MARK-MASQ"
  /// Above this number of endpoints, their rules have no comments
  /// (`largeClusterEndpointsThreshold`).
  private static let commentLimit = 1000

  fileprivate struct Service: Sendable {
    let key: String
    let ports: [ProxyPort]
    let rules: [PortRules]
  }

  /// Incremented by every change.
  package private(set) var revision = 1
  private let node: ProxyNode
  /// In byte order of their keys.
  private var services: [Service] = []
  private var endpointCount = 0
  private var shared: RuleSet?

  /// - Parameter node: any node, for the settings that all nodes share.
  package init(_ node: ProxyNode) { self.node = node }

  /// Replaces the ports of the Service with the key `NAMESPACE/NAME`. An empty list removes it.
  package mutating func set(_ key: String, _ ports: [ProxyPort]) {
    // Binary search for the key's position.
    let bytes = key.utf8
    var low = 0
    var high = services.count
    while low < high {
      let middle = (low + high) / 2
      if services[middle].key.utf8.lexicographicallyPrecedes(bytes) {
        low = middle + 1
      } else {
        high = middle
      }
    }
    let exists = low < services.count && services[low].key == key
    if exists ? services[low].ports == ports : ports.isEmpty { return }
    if exists { endpointCount -= services.remove(at: low).endpointCount }
    if !ports.isEmpty {
      let rules = ports.filter { !$0.differsByNode }.map { PortRules($0, on: node) }
      let service = Service(key: key, ports: ports, rules: rules)
      endpointCount += service.endpointCount
      services.insert(service, at: low)
    }
    revision += 1
    shared = nil
  }

  /// The ports that a load balancer leads to.
  var balanced: [ProxyPort] {
    services.flatMap(\.ports).filter { !$0.balancerAddresses.isEmpty && $0.nodePort != 0 }
  }

  /// The rules of a node.
  package mutating func netfilter(on node: ProxyNode) -> Netfilter {
    let isCommented = endpointCount <= Self.commentLimit
    let common = shared ?? makeShared(isCommented)
    shared = common
    let nodeSpecific = services.lazy.flatMap(\.ports).filter(\.differsByNode)
    if nodeSpecific.isEmpty { return common.netfilter }
    var nodeRules = common
    for port in nodeSpecific { nodeRules.add(PortRules(port, on: node, isCommented: isCommented)) }
    nodeRules.build(node)
    return nodeRules.netfilter
  }

  private func makeShared(_ isCommented: Bool) -> RuleSet {
    var set = RuleSet()
    for service in services {
      if isCommented {
        for rules in service.rules { set.add(rules) }
      } else {
        for port in service.ports where !port.differsByNode {
          set.add(PortRules(port, on: node, isCommented: false))
        }
      }
    }
    set.build(node)
    return set
  }
}

extension ProxyRules.Service {
  fileprivate var endpointCount: Int { ports.reduce(0) { $0 + $1.endpoints.count } }
}
