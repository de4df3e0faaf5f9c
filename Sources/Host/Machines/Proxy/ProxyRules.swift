import Wire

/// The rules that kube-proxy writes on the nodes of a cluster: one rule set that they share, and the ports
/// whose rules differ by node.
package struct ProxyRules: Sendable {
  static let markChain = "KUBE-MARK-MASQ"
  /// With more endpoints than this the rules go without comments (`largeClusterEndpointsThreshold`).
  private static let commentLimit = 1000

  fileprivate struct Service: Sendable {
    let key: String
    let ports: [ProxyPort]
    let rules: [PortRules]
  }

  /// Goes up with every change.
  package private(set) var revision = 1
  private let node: ProxyNode
  /// In byte order of their keys.
  private var services: [Service] = []
  private var endpointCount = 0
  private var shared: RuleSet?

  /// `node` stands for every node: its range and settings are theirs.
  package init(_ node: ProxyNode) { self.node = node }

  /// Sets the ports of a Service, `NAMESPACE/NAME`; none takes it out.
  package mutating func set(_ key: String, _ ports: [ProxyPort]) {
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
    let isThere = low < services.count && services[low].key == key
    if isThere ? services[low].ports == ports : ports.isEmpty { return }
    if isThere { endpointCount -= services.remove(at: low).endpointCount }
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
    let particular = services.lazy.flatMap(\.ports).filter(\.differsByNode)
    if particular.isEmpty { return common.netfilter }
    var own = common
    for port in particular { own.add(PortRules(port, on: node, isCommented: isCommented)) }
    own.build(node)
    return own.netfilter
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
