import Wire

/// The rules that kube-proxy writes for one port of a Service (`syncProxyRules` in pkg/proxy/iptables/proxier.go).
struct PortRules: Sendable {
  /// In `KUBE-SERVICES` and `KUBE-NODEPORTS` of nat.
  var services: [Rule] = []
  var nodePorts: [Rule] = []
  /// In filter: `KUBE-SERVICES`, `KUBE-EXTERNAL-SERVICES`, `KUBE-NODEPORTS`, `KUBE-PROXY-FIREWALL`.
  var refused: [Rule] = []
  var refusedOutside: [Rule] = []
  var healthChecks: [Rule] = []
  var firewall: [Rule] = []
  /// Its own chains in nat.
  var chains: [Netfilter.Chain] = []

  private let port: ProxyPort
  private let node: ProxyNode
  private let isCommented: Bool
  private let choice: EndpointChoice

  /// `isCommented` is false in large clusters: the comments of endpoints would take too long to read back.
  init(_ port: ProxyPort, on node: ProxyNode, isCommented: Bool = true) {
    self.port = port
    self.node = node
    self.isCommented = isCommented
    choice = EndpointChoice(port, on: node)
    capture()
    if choice.isAny {
      writeInside()
      writeOutside()
      writeFirewall()
    }
    if port.usesAllEndpoints { writeChoice(all, choice.all) }
    if port.usesOwnEndpoints { writeChoice(own, choice.own) }
    for endpoint in choice.reachable { writeEndpoint(endpoint) }
  }

  // MARK: Names

  private var all: String { "KUBE-SVC-" + port.identifier }
  private var own: String { "KUBE-SVL-" + port.identifier }
  private var outside: String { "KUBE-EXT-" + port.identifier }
  private var ranges: String { "KUBE-FW-" + port.identifier }
  private var inside: String { port.staysInside ? own : all }

  private var hasInside: Bool { port.staysInside ? !choice.own.isEmpty : choice.isAny }
  private var hasOutside: Bool { port.staysOutside ? !choice.own.isEmpty : choice.isAny }
  private var hasRanges: Bool {
    choice.isAny && !port.balancerAddresses.isEmpty && !port.sourceRanges.isEmpty
  }

  /// A rule for what is sent to an address and a port.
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

  private mutating func capture() {
    let why = "\(port.name) has no \(choice.isAny ? "local " : "")endpoints"
    let refusal: Rule.Target = choice.isAny ? .drop : .reject("icmp-port-unreachable")
    if hasInside {
      services.append(
        rule("\(port.name) cluster IP", to: port.address, port.port, .chain(inside)))
    } else {
      refused.append(rule(why, to: port.address, port.port, refusal))
    }
    let balanced = hasRanges ? ranges : outside
    let ways =
      port.externalAddresses.map { ($0, "external IP", outside) }
      + port.balancerAddresses.map { ($0, "loadbalancer IP", balanced) }
    for (address, what, chain) in ways {
      if choice.isAny {
        services.append(rule("\(port.name) \(what)", to: address, port.port, .chain(chain)))
      }
      if !hasOutside { refusedOutside.append(rule(why, to: address, port.port, refusal)) }
    }
    if hasRanges {
      for address in port.balancerAddresses {
        firewall.append(
          rule("\(port.name) traffic not accepted by \(ranges)", to: address, port.port, .drop))
      }
    }
    if port.nodePort != 0 { captureNodePort(why, refusal) }
    if port.healthCheckPort != 0 {
      var check = Rule(comment: "\(port.name) health check node port", .accept)
      check.kind = Rule.Inverted(value: IPv4.tcp)
      check.matches.append(.port(port.healthCheckPort, kind: IPv4.tcp))
      healthChecks.append(check)
    }
  }

  private mutating func captureNodePort(_ why: String, _ refusal: Rule.Target) {
    if choice.isAny {
      var local = rule(port.name, port.nodePort, .chain(outside))
      local.destination = Rule.Inverted(value: CIDR(IPv4Address(127, 0, 0, 0), 8))
      local.matches.append(.account("localhost_nps_accepted_pkts"))
      nodePorts += [local, rule(port.name, port.nodePort, .chain(outside))]
    }
    if !hasOutside {
      var refused = rule(why, port.nodePort, refusal)
      refused.matches.insert(.addressType(isSource: false, "LOCAL", isInverted: false), at: 1)
      refusedOutside.append(refused)
    }
  }

  // MARK: Its own chains

  private mutating func add(_ name: String, _ rules: [Rule]) {
    if let place = chains.firstIndex(where: { $0.name == name }) {
      chains[place].rules += rules
    } else {
      chains.append(Netfilter.Chain(name: name, policy: nil, rules: rules))
    }
  }

  /// Clients from outside of the cluster's range may have come by any node: the answer has to come back by this one.
  private mutating func writeInside() {
    guard hasInside else { return }
    var mark = rule(
      "\(port.name) cluster IP", to: port.address, port.port, .chain(ProxyRules.markChain))
    if !node.masqueradesAll {
      mark.source = Rule.Inverted(value: node.clusterRange, isInverted: true)
    }
    add(inside, [mark])
  }

  private mutating func writeOutside() {
    guard port.isOpen else { return }
    var rules: [Rule] = []
    let what = "\(port.name) external destinations"
    if port.staysOutside {
      var pods = Rule(comment: "pod traffic for \(what)", .chain(all))
      pods.source = Rule.Inverted(value: node.clusterRange)
      var mark = Rule(
        comment: "masquerade LOCAL traffic for \(what)", .chain(ProxyRules.markChain))
      mark.matches.append(.addressType(isSource: true, "LOCAL", isInverted: false))
      var route = Rule(comment: "route LOCAL traffic for \(what)", .chain(all))
      route.matches.append(.addressType(isSource: true, "LOCAL", isInverted: false))
      rules = [pods, mark, route]
    } else {
      rules = [Rule(comment: "masquerade traffic for \(what)", .chain(ProxyRules.markChain))]
    }
    if hasOutside { rules.append(Rule(.chain(port.staysOutside ? own : all))) }
    add(outside, rules)
  }

  private mutating func writeFirewall() {
    guard hasRanges else { return }
    var sources = port.sourceRanges
    // A request from the node to the balancer's address may loop back with that address as its source.
    if sources.contains(where: { $0.contains(node.address) }) {
      sources += port.balancerAddresses.map { CIDR($0, 32) }
    }
    var rules = sources.map { range in
      var rule = Rule(comment: "\(port.name) loadbalancer IP", .chain(outside))
      rule.source = Rule.Inverted(value: range.network)
      return rule
    }
    rules.append(
      Rule(comment: "other traffic to \(port.name) will be dropped by KUBE-PROXY-FIREWALL", .none))
    add(ranges, rules)
  }

  /// One endpoint after the other, each with its share of what is left.
  private mutating func writeChoice(_ chain: String, _ endpoints: [ProxyEndpoint]) {
    guard !endpoints.isEmpty else { return }
    var rules: [Rule] = []
    if let seconds = port.affinitySeconds {
      for endpoint in endpoints {
        var rule = self.rule(to: endpoint)
        rule.matches.append(.recent(.check(endpointChain(of: endpoint), seconds: seconds)))
        rules.append(rule)
      }
    }
    for (place, endpoint) in endpoints.enumerated() {
      var rule = self.rule(to: endpoint)
      if place < endpoints.count - 1 {
        rule.matches.append(.random(Rule.share(oneOf: endpoints.count - place)))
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
    // Hairpin traffic is masqueraded: a pod that is sent back to itself would not recognise the reply.
    var loop = Rule(comment: comment, .chain(ProxyRules.markChain))
    loop.source = Rule.Inverted(value: CIDR(endpoint.address, 32))
    var translation = Rule(
      comment: comment, .destination(endpoint.address, endpoint.port...endpoint.port))
    translation.kind = Rule.Inverted(value: port.kind)
    if port.affinitySeconds != nil {
      translation.matches.append(.recent(.set(endpointChain(of: endpoint))))
    }
    translation.matches.append(.port(nil, kind: port.kind))
    add(endpointChain(of: endpoint), [loop, translation])
  }
}
