import Wire

/// The rules that kube-proxy writes for one port of a Service (`syncProxyRules` in
/// pkg/proxy/iptables/proxier.go).
struct PortRules: Sendable {
  /// The rules for the nat table's `KUBE-SERVICES` and `KUBE-NODEPORTS` chains.
  var services: [Rule] = []
  var nodePorts: [Rule] = []
  /// The rules for the filter table's `KUBE-SERVICES`, `KUBE-EXTERNAL-SERVICES`, `KUBE-NODEPORTS`
  /// and `KUBE-PROXY-FIREWALL` chains, in that order.
  var refused: [Rule] = []
  var refusedOutside: [Rule] = []
  var healthChecks: [Rule] = []
  var firewall: [Rule] = []
  /// The port's own chains in the nat table.
  var chains: [Netfilter.Chain] = []

  private let port: ProxyPort
  private let node: ProxyNode
  private let isCommented: Bool
  private let choice: EndpointChoice

  /// - Parameter isCommented: false in large clusters, where kube-proxy omits the endpoints'
  ///   comments to keep the rules small.
  init(_ port: ProxyPort, on node: ProxyNode, isCommented: Bool = true) {
    self.port = port
    self.node = node
    self.isCommented = isCommented
    choice = EndpointChoice(port, on: node)
    writeEntryRules()
    if choice.hasEndpoints {
      writeInternalChain()
      writeExternalChain()
      writeFirewall()
    }
    if port.usesAllEndpoints { writeEndpointChoice(clusterChain, choice.clusterEndpoints) }
    if port.usesLocalEndpoints { writeEndpointChoice(localChain, choice.localEndpoints) }
    for endpoint in choice.reachable { writeEndpoint(endpoint) }
  }

  // MARK: Names

  private var clusterChain: String { "KUBE-SVC-" + port.identifier }
  private var localChain: String { "KUBE-SVL-" + port.identifier }
  private var externalChain: String { "KUBE-EXT-" + port.identifier }
  private var firewallChain: String { "KUBE-FW-" + port.identifier }
  private var internalChain: String { port.isInternalPolicyLocal ? localChain : clusterChain }

  private var hasInternalEndpoints: Bool {
    port.isInternalPolicyLocal ? !choice.localEndpoints.isEmpty : choice.hasEndpoints
  }
  private var hasExternalEndpoints: Bool {
    port.isExternalPolicyLocal ? !choice.localEndpoints.isEmpty : choice.hasEndpoints
  }
  private var hasSourceRanges: Bool {
    choice.hasEndpoints && !port.balancerAddresses.isEmpty && !port.sourceRanges.isEmpty
  }

  /// A rule that matches this port's protocol, a destination port and optionally an address.
  private func rule(
    _ comment: String, to address: IPv4Address? = nil, _ number: UInt16,
    _ target: Rule.Target
  ) -> Rule {
    var rule = Rule(comment: comment, target)
    rule.kind = Rule.Inverted(value: port.kind)
    if let address { rule.destination = Rule.Inverted(value: CIDR(address, 32)) }
    rule.matches.append(.port(number, kind: port.kind))
    return rule
  }

  // MARK: Rules that lead to this port

  private mutating func writeEntryRules() {
    let refusalComment = "\(port.name) has no \(choice.hasEndpoints ? "local " : "")endpoints"
    let refusal: Rule.Target = choice.hasEndpoints ? .drop : .reject("icmp-port-unreachable")
    if hasInternalEndpoints {
      services.append(
        rule("\(port.name) cluster IP", to: port.address, port.port, .chain(internalChain)))
    } else {
      refused.append(rule(refusalComment, to: port.address, port.port, refusal))
    }
    let balancerChain = hasSourceRanges ? firewallChain : externalChain
    let destinations =
      port.externalAddresses.map { ($0, "external IP", externalChain) }
      + port.balancerAddresses.map { ($0, "loadbalancer IP", balancerChain) }
    for (address, label, chain) in destinations {
      if choice.hasEndpoints {
        services.append(rule("\(port.name) \(label)", to: address, port.port, .chain(chain)))
      }
      if !hasExternalEndpoints {
        refusedOutside.append(rule(refusalComment, to: address, port.port, refusal))
      }
    }
    if hasSourceRanges {
      for address in port.balancerAddresses {
        firewall.append(
          rule(
            "\(port.name) traffic not accepted by \(firewallChain)", to: address, port.port, .drop))
      }
    }
    if port.nodePort != 0 { writeNodePortRules(refusalComment, refusal) }
    if port.healthCheckPort != 0 {
      var check = Rule(comment: "\(port.name) health check node port", .accept)
      check.kind = Rule.Inverted(value: IPv4.tcp)
      check.matches.append(.port(port.healthCheckPort, kind: IPv4.tcp))
      healthChecks.append(check)
    }
  }

  private mutating func writeNodePortRules(_ refusalComment: String, _ refusal: Rule.Target) {
    if choice.hasEndpoints {
      var local = rule(port.name, port.nodePort, .chain(externalChain))
      local.destination = Rule.Inverted(value: CIDR(IPv4Address(127, 0, 0, 0), 8))
      local.matches.append(.account("localhost_nps_accepted_pkts"))
      nodePorts += [local, rule(port.name, port.nodePort, .chain(externalChain))]
    }
    if !hasExternalEndpoints {
      var refused = rule(refusalComment, port.nodePort, refusal)
      refused.matches.insert(.addressType(isSource: false, "LOCAL", isInverted: false), at: 1)
      refusedOutside.append(refused)
    }
  }

  // MARK: The port's own chains

  private mutating func add(_ name: String, _ rules: [Rule]) {
    if let index = chains.firstIndex(where: { $0.name == name }) {
      chains[index].rules += rules
    } else {
      chains.append(Netfilter.Chain(name: name, policy: nil, rules: rules))
    }
  }

  /// Masquerades cluster IP traffic from outside the pod range. It can arrive at any node, and the
  /// reply must return through that node.
  private mutating func writeInternalChain() {
    guard hasInternalEndpoints else { return }
    var mark = rule(
      "\(port.name) cluster IP", to: port.address, port.port, .chain(ProxyRules.markChain))
    if !node.masqueradesAll {
      mark.source = Rule.Inverted(value: node.clusterRange, isInverted: true)
    }
    add(internalChain, [mark])
  }

  private mutating func writeExternalChain() {
    guard port.isExternallyAccessible else { return }
    var rules: [Rule] = []
    let label = "\(port.name) external destinations"
    if port.isExternalPolicyLocal {
      var pods = Rule(comment: "pod traffic for \(label)", .chain(clusterChain))
      pods.source = Rule.Inverted(value: node.clusterRange)
      var mark = Rule(
        comment: "masquerade LOCAL traffic for \(label)", .chain(ProxyRules.markChain))
      mark.matches.append(.addressType(isSource: true, "LOCAL", isInverted: false))
      var route = Rule(comment: "route LOCAL traffic for \(label)", .chain(clusterChain))
      route.matches.append(.addressType(isSource: true, "LOCAL", isInverted: false))
      rules = [pods, mark, route]
    } else {
      rules = [Rule(comment: "masquerade traffic for \(label)", .chain(ProxyRules.markChain))]
    }
    if hasExternalEndpoints {
      rules.append(Rule(.chain(port.isExternalPolicyLocal ? localChain : clusterChain)))
    }
    add(externalChain, rules)
  }

  private mutating func writeFirewall() {
    guard hasSourceRanges else { return }
    var sources = port.sourceRanges
    // A request from the node to the balancer's address may loop back with that address as its
    // source.
    if sources.contains(where: { $0.contains(node.address) }) {
      sources += port.balancerAddresses.map { CIDR($0, 32) }
    }
    var rules = sources.map { range in
      var rule = Rule(comment: "\(port.name) loadbalancer IP", .chain(externalChain))
      rule.source = Rule.Inverted(value: range.network)
      return rule
    }
    rules.append(
      Rule(comment: "other traffic to \(port.name) will be dropped by KUBE-PROXY-FIREWALL", .none))
    add(firewallChain, rules)
  }

  /// Writes the rules that choose an endpoint: session affinity first, then a rule for each
  /// endpoint. Each matches with probability 1/n, where n endpoints remain, so that all get an
  /// equal share.
  private mutating func writeEndpointChoice(_ chain: String, _ endpoints: [ProxyEndpoint]) {
    guard !endpoints.isEmpty else { return }
    var rules: [Rule] = []
    if let seconds = port.affinitySeconds {
      for endpoint in endpoints {
        var rule = self.rule(to: endpoint)
        rule.matches.append(.recent(.check(endpointChain(of: endpoint), seconds: seconds)))
        rules.append(rule)
      }
    }
    for (index, endpoint) in endpoints.enumerated() {
      var rule = self.rule(to: endpoint)
      if index < endpoints.count - 1 {
        rule.matches.append(.random(Rule.share(oneOf: endpoints.count - index)))
      }
      rules.append(rule)
    }
    add(chain, rules)
  }

  private func endpointChain(of endpoint: ProxyEndpoint) -> String {
    "KUBE-SEP-" + endpoint.identifier
  }

  private func rule(to endpoint: ProxyEndpoint) -> Rule {
    Rule(
      comment: isCommented ? "\(port.name) -> \(endpoint.text)" : nil,
      .chain(endpointChain(of: endpoint)))
  }

  private mutating func writeEndpoint(_ endpoint: ProxyEndpoint) {
    let comment = isCommented ? port.name : nil
    // Hairpin traffic is masqueraded: a pod that is sent back to itself would not recognise the
    // reply.
    var hairpin = Rule(comment: comment, .chain(ProxyRules.markChain))
    hairpin.source = Rule.Inverted(value: CIDR(endpoint.address, 32))
    var translation = Rule(
      comment: comment, .destination(endpoint.address, endpoint.port...endpoint.port))
    translation.kind = Rule.Inverted(value: port.kind)
    if port.affinitySeconds != nil {
      translation.matches.append(.recent(.set(endpointChain(of: endpoint))))
    }
    translation.matches.append(.port(nil, kind: port.kind))
    add(endpointChain(of: endpoint), [hairpin, translation])
  }
}
