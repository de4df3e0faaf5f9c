import Wire

/// A port of a cloud's load balancer: it passes connections on to the nodes, with the client's address as it is.
package struct Balancer: Hashable, Sendable {
  package let name: String
  package let kind: UInt8
  package let address: IPv4Address
  package let port: UInt16
  package let nodePort: UInt16
  /// The nodes that pass its health check.
  package let nodes: [IPv4Address]

  package init(_ port: ProxyPort, address: IPv4Address, nodes: [IPv4Address]) {
    name = port.name
    kind = port.kind
    self.address = address
    self.port = port.port
    nodePort = port.nodePort
    self.nodes = nodes
  }

  /// One node after the other, each with its share of what is left.
  fileprivate var rules: [Rule] {
    nodes.enumerated().map { place, node in
      var rule = Rule(
        comment: "\(name) load balancer", .destination(node, nodePort...nodePort))
      rule.kind = Rule.Inverted(value: kind)
      rule.destination = Rule.Inverted(value: CIDR(address, 32))
      rule.matches.append(.port(port, kind: kind))
      if place < nodes.count - 1 {
        rule.matches.append(.random(Rule.share(oneOf: nodes.count - place)))
      }
      return rule
    }
  }
}

extension ProxyPort {
  /// True when a node has a ready endpoint.
  package func isReady(on node: String) -> Bool {
    endpoints.contains { $0.node == node && $0.isReady }
  }
}

extension Fabric {
  /// The ports of Services that have a load balancer's address.
  package var openPorts: [ProxyPort] { proxyRules?.balanced ?? [] }

  /// The addresses that a cloud gives out, TEST-NET-3 of RFC 5737.
  private static let cloudRange = CIDR(IPv4Address(203, 0, 113, 0), 24)

  /// Sets the load balancers that stand before a LAN, on its router.
  package mutating func setBalancers(_ balancers: [Balancer], on router: MachineID) {
    let here = machines[router.index].namespace
    guard !balancers.isEmpty || self[here].netfilter != nil else { return }
    if !self[here].routes.contains(where: { $0.destination == Self.cloudRange }),
      let bridge = self[here].device(named: "br0")
    {
      self[here].addRoute(Route(Self.cloudRange, device: bridge))
    }
    var netfilter = self[here].netfilter ?? Netfilter()
    let nat = netfilter.place("nat")
    let rules = balancers.flatMap(\.rules)
    for hook in ["PREROUTING", "OUTPUT"] {
      if let place = netfilter.tables[nat].position(hook) {
        netfilter.tables[nat].chains[place].rules = rules
      }
    }
    netfilter.settle()
    self[here].netfilter = netfilter
  }
}
