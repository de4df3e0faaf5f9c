import Wire

/// One port of a cloud load balancer. It forwards connections to node ports and preserves the
/// client's address.
package struct Balancer: Hashable, Sendable {
  package let name: String
  package let kind: UInt8
  package let address: IPv4Address
  package let port: UInt16
  package let nodePort: UInt16
  /// The clients that may connect; empty for all.
  package let sources: [CIDR]
  /// The nodes that pass its health check.
  package let nodes: [IPv4Address]

  package init(
    name: String, kind: UInt8, address: IPv4Address, port: UInt16, nodePort: UInt16,
    sources: [CIDR], nodes: [IPv4Address]
  ) {
    self.name = name
    self.kind = kind
    self.address = address
    self.port = port
    self.nodePort = nodePort
    self.sources = sources
    self.nodes = nodes
  }

  fileprivate func rule(_ target: Rule.Target) -> Rule {
    var rule = Rule(comment: "\(name) load balancer", target)
    rule.kind = Rule.Inverted(value: kind)
    rule.destination = Rule.Inverted(value: CIDR(address, 32))
    rule.matches.append(.port(port, kind: kind))
    return rule
  }

  /// A DNAT rule for each allowed source range and node. Each rule matches with probability 1/n,
  /// where n is the number of nodes that remain, so that all nodes get an equal share.
  fileprivate var rules: [Rule] {
    let ranges: [CIDR?] = sources.isEmpty ? [nil] : sources
    return ranges.flatMap { range in
      nodes.enumerated().map { index, node in
        var rule = rule(.destination(node, nodePort...nodePort))
        rule.source = range.map { Rule.Inverted(value: $0.network) }
        if index < nodes.count - 1 {
          rule.matches.append(.random(Rule.share(oneOf: nodes.count - index)))
        }
        return rule
      }
    }
  }
}

extension Fabric {
  /// The ports of Services that have a load balancer's address.
  package var openPorts: [ProxyPort] { proxyRules?.balanced ?? [] }

  /// The range of load balancer addresses: TEST-NET-3 (RFC 5737).
  private static let cloudRange = CIDR(IPv4Address(203, 0, 113, 0), 24)

  /// Replaces the load balancers in front of a LAN, which are simulated as rules on its router.
  package mutating func setBalancers(_ balancers: [Balancer], on router: MachineID) {
    let here = machines[router.index].namespace
    guard !balancers.isEmpty || self[here].netfilter != nil else { return }
    if !self[here].routes.contains(where: { $0.destination == Self.cloudRange }),
      let bridge = self[here].device(named: "br0")
    {
      self[here].addRoute(Route(Self.cloudRange, device: bridge))
    }
    var netfilter = self[here].netfilter ?? Netfilter()
    let translations = balancers.flatMap(\.rules)
    // A packet that still has the balancer's address is from a client that is not allowed, or found
    // no healthy node.
    let drops = balancers.map { $0.rule(.drop) }
    for (name, hook, rules) in [
      ("nat", "PREROUTING", translations), ("nat", "OUTPUT", translations),
      ("filter", "FORWARD", drops), ("filter", "OUTPUT", drops),
    ] {
      let table = netfilter.ensureTable(name)
      if let index = netfilter.tables[table].position(hook) {
        netfilter.tables[table].chains[index].rules = rules
      }
    }
    netfilter.updateTracking()
    self[here].netfilter = netfilter
  }

  /// Makes a LAN's router accept HTTP connections on exactly these load balancer addresses.
  package mutating func setHTTPBalancers(_ addresses: [IPv4Address], on router: MachineID) {
    let here = machines[router.index].namespace
    guard let loopback = self[here].device(named: "lo") else { return }
    let current = (self[here].devices[loopback]?.addresses ?? []).map(\.cidr.address)
      .filter { Self.cloudRange.contains($0) }
    for address in current where !addresses.contains(address) {
      _ = deleteAddress(CIDR(address, 32), from: loopback, here)
    }
    for address in addresses where !current.contains(address) {
      _ = addAddress(CIDR(address, 32), to: loopback, scope: .universe, here)
      // The listener of an earlier load balancer with this address is used again.
      if self[here].sockets.elements.contains(where: { $0.kind == .listener && $0.local == address }
      ) {
        continue
      }
      var socket = Socket(.listener)
      socket.local = address
      socket.localPort = 80
      socket.service = SocketService(answeredOutside: "load-balancer")
      _ = open(socket, here)
    }
  }
}
