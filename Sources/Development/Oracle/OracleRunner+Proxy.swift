import Cluster
import Machines
import Resources
import Tree
import Wire

extension OracleRunner {
  static let proxyTables = [
    OracleTable("iptables") { oneCase, _ in
      var node = ProxyNode(
        name: "test-hostname", address: IPv4Address(192, 168, 0, 2),
        clusterRange: CIDR(IPv4Address(10, 0, 0, 0), 8))
      node.masqueradesAll = oneCase["MasqueradeAll"]?.bool ?? false
      node.isFullyRandom = false
      var rules = ProxyRules(node)
      let slices = objects(oneCase["EndpointSlices"], EndpointSlice.self)
      for service in objects(oneCase["Services"], Service.self) {
        let own = slices.filter {
          $0.namespace == service.namespace
            && $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
        }
        rules.set(
          "\(service.namespace)/\(service.name)", ProxyPort.ports(of: service, own))
      }
      let ours = rules.netfilter(on: node)
      guard let theirs = Netfilter(parsing: oneCase["Restore"]?.string ?? "") else {
        return "the expected rules cannot be read"
      }
      var differences = Differences()
      for table in theirs.tables { compare(ours.table(table.name), table, &differences) }
      for packet in oneCase["Packets"]?.array ?? [] {
        let trace = RuleTrace(packet, ours)
        let name = ["Source", "Dest", "Port"].map { packet[$0]?.json() ?? "" }
          .joined(separator: " ")
        differences.expect("output of \(name)", trace.output, is: packet["Output"]?.string ?? "")
        differences.expect(
          "masquerade of \(name)", trace.isMarked, is: packet["Masq"]?.bool ?? false)
      }
      return differences.summary(of: ["Seed": oneCase["Seed"] ?? .null])
    }
  ]

  /// Chain by chain; the order of Services is that of a map.
  private static func compare(
    _ ours: Netfilter.Table?, _ theirs: Netfilter.Table, _ differences: inout Differences
  ) {
    func chains(_ table: Netfilter.Table?) -> [Netfilter.Chain] {
      (table?.chains ?? []).filter { $0.policy == nil }.sorted { $0.name.precedes($1.name) }
    }
    differences.expect("chains", chains(ours).map(\.name), is: chains(theirs).map(\.name))
    for chain in chains(theirs) {
      let own = ours?.position(chain.name).flatMap { ours?.chains[$0].rules } ?? []
      differences.expect(
        chain.name, own.map(\.text).sortedByBytes(), is: chain.rules.map(\.text).sortedByBytes())
    }
  }
}

/// Every possible outcome of the rules for a new packet: at a probabilistic rule, both branches are followed.
struct RuleTrace {
  private(set) var ends: [String] = []
  private(set) var isMarked = false
  var output: String { ends.joined(separator: ", ") }

  private let kind: UInt8
  private let source: IPv4Address
  private var destination: IPv4Address
  private let port: UInt16
  private let netfilter: Netfilter

  init(_ packet: Value, _ netfilter: Netfilter) {
    self.netfilter = netfilter
    kind = packet["Proto"]?.string == "udp" ? IPv4.udp : IPv4.tcp
    source = IPv4Address(parsing: packet["Source"]?.string ?? "") ?? .any
    destination = IPv4Address(parsing: packet["Dest"]?.string ?? "") ?? .any
    port = UInt16(truncatingIfNeeded: packet["Port"]?.int ?? 0)
    if run("nat", "KUBE-SERVICES") { return }
    let filters = [
      "KUBE-SERVICES", "KUBE-EXTERNAL-SERVICES", "KUBE-NODEPORTS", "KUBE-PROXY-FIREWALL",
    ]
    for chain in filters where run("filter", chain) { return }
  }

  /// True when the packet's way ends here for certain.
  private mutating func run(_ table: String, _ name: String) -> Bool {
    guard let found = netfilter.table(table), let place = found.position(name) else { return false }
    for rule in found.chains[place].rules where holds(rule) {
      let isByChance = rule.matches.contains { if case .random = $0 { true } else { false } }
      switch rule.target {
      case .chain("KUBE-MARK-MASQ"): isMarked = true
      case .chain(let next): if run(table, next), !isByChance { return true }
      case .accept: return true
      case .return: return false
      case .drop:
        ends.append("DROP")
        return true
      case .reject:
        ends.append("REJECT")
        return true
      case .destination(let address?, let ports?):
        ends.append("\(address):\(ports.lowerBound)")
        return true
      default: continue
      }
    }
    return false
  }

  private func isLocal(_ address: IPv4Address) -> Bool {
    address.isLoopback || ["192.168.0.2", "192.168.1.2"].contains("\(address)")
  }

  private func holds(_ rule: Rule) -> Bool {
    if let want = rule.source, want.value.contains(source) == want.isInverted { return false }
    if let want = rule.destination, want.value.contains(destination) == want.isInverted {
      return false
    }
    if let want = rule.kind, (want.value == kind) == want.isInverted { return false }
    return rule.matches.allSatisfy { match in
      switch match {
      case .ports(_, _, let wanted?): wanted.value.contains(port) != wanted.isInverted
      case .addressType(let isSource, _, let isInverted):
        isLocal(isSource ? source : destination) != isInverted
      case .recent(.check): false
      default: true
      }
    }
  }
}
