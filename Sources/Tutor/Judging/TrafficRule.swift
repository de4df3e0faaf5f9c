import Console
import CourseFormat
import Resources
import Tree

/// The other end of a connection.
enum TrafficPeer {
  case pod(labels: StringMap, namespace: StringMap)
  /// An IP address that is matched by its value and not by labels.
  case address
}

/// Peers and ports that a NetworkPolicy allows or that a check expects.
///
/// A task's `ingress` or `egress` check converts both to this form, and compares them peer by peer.
struct TrafficRule: Sendable {
  enum Peers: Sendable {
    case all
    case pods(Selector, namespaces: Selector)
    /// An `ipBlock`.
    case addresses(isEveryAddress: Bool)
  }

  struct Ports: Sendable {
    let transport: String
    let numbers: ClosedRange<Int>
  }

  static let transports: [String] = ["TCP", "UDP", "SCTP"]
  static let portNumbers: ClosedRange<Int> = 1...65_535
  static let namespaceLabel: String = "kubernetes.io/metadata.name"
  private static let allPorts: [Ports] = transports.map {
    Ports(transport: $0, numbers: portNumbers)
  }

  let peers: Peers
  let ports: [Ports]

  static let everything = TrafficRule(peers: .all, ports: allPorts)

  /// - Parameter isCertain: true if an `ipBlock` matches only when it contains every address, and
  ///   false if any `ipBlock` matches.
  func includes(_ peer: TrafficPeer, isCertain: Bool) -> Bool {
    switch (peers, peer) {
    case (.all, _): true
    case (.pods(let pods, let namespaces), .pod(let labels, let namespace)):
      pods.matches(labels) && namespaces.matches(namespace)
    case (.addresses(let isEveryAddress), .address): isEveryAddress || !isCertain
    default: false
    }
  }

  /// Selects one namespace, or all for `*`.
  static func selector(ofNamespace name: String) -> Selector {
    name == "*" ? .everything : Selector.everything.requiring(namespaceLabel, in: [name])
  }
}

extension TrafficRule {
  /// Reads a rule of a check: `selector`, `namespace` and `ports`.
  init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("selector", "namespace", "ports")
    let pods: Selector? = try entry["selector"].mapping { item throws(LessonProblem) in
      try item.labelSelector()
    }
    let namespace: String? = try entry["namespace"]?.string()
    peers =
      pods == nil && namespace == nil
      ? .all
      : .pods(pods ?? .everything, namespaces: Self.selector(ofNamespace: namespace ?? "default"))
    ports =
      try entry["ports"]?.list().mapping { item throws(LessonProblem) in
        let parts: [String] = try item.word().split(separator: "/").map(String.init)
        let transport: String = parts.count == 2 ? parts[1] : "TCP"
        guard parts.count <= 2, let number = parts.first.flatMap({ Int($0) }),
          Self.portNumbers.contains(number), Self.transports.contains(transport)
        else { throw item.problem("expected a port, such as 80 or 53/UDP") }
        return Ports(transport: transport, numbers: number...number)
      } ?? Self.allPorts
  }

  /// The rules of a NetworkPolicy for one direction; nil if it does not isolate its pods in that direction.
  static func rules(of policy: Object<NetworkPolicy>, isIngress: Bool, _ console: Console)
    -> [TrafficRule]?
  {
    let spec: NetworkPolicySpec = policy.spec
    guard spec.policyTypes.contains(isIngress ? "Ingress" : "Egress") else { return nil }
    let policyNamespace: Selector = selector(ofNamespace: policy.namespace)
    let listed: [(peers: [NetworkPolicyPeer], ports: [NetworkPolicyPort])] =
      isIngress ? spec.ingress.map { ($0.from, $0.ports) } : spec.egress.map { ($0.to, $0.ports) }
    return listed.flatMap { rule -> [TrafficRule] in
      let groups: [Peers] = rule.peers.map { peer in
        if let block = peer.ipBlock {
          return .addresses(isEveryAddress: block.cidr == "0.0.0.0/0" && block.except.isEmpty)
        }
        return .pods(
          peer.podSelector.map { Selector($0) } ?? .everything,
          namespaces: peer.namespaceSelector.map { Selector($0) } ?? policyNamespace)
      }
      return (groups.isEmpty ? [.all] : groups).map { peers in
        // A named port belongs to the destination: the policy's own pods for ingress.
        let servers: Peers =
          isIngress ? .pods(Selector(spec.podSelector), namespaces: policyNamespace) : peers
        let ports: [Ports] = rule.ports.flatMap { resolve($0, on: servers, console) }
        return TrafficRule(peers: peers, ports: rule.ports.isEmpty ? allPorts : ports)
      }
    }
  }

  /// Converts a policy's port to ranges. A named port resolves to its numbers in the existing
  /// destination pods.
  private static func resolve(_ port: NetworkPolicyPort, on servers: Peers, _ console: Console)
    -> [Ports]
  {
    let transport: String = port.protocol ?? "TCP"
    switch port.port {
    case nil: return [Ports(transport: transport, numbers: portNumbers)]
    case .int(let first)?:
      let last: Int = max(Int(first), port.endPort.map { Int($0) } ?? 0)
      return [Ports(transport: transport, numbers: Int(first)...last)]
    case .string(let name)?:
      let rule = TrafficRule(peers: servers, ports: [])
      let pods = console.records(ObjectSelection(kind: "pods", namespace: "*", selector: "")) ?? []
      let declared: [Value] = pods.filter { pod in
        let namespace: StringMap =
          console.record("ns/" + pod.namespace)?.metadata.labels ?? StringMap()
        return rule.includes(
          .pod(labels: pod.metadata.labels, namespace: namespace), isCertain: true)
      }
      .flatMap { $0.tree["spec"]?.list("containers") ?? [] }.flatMap { $0.list("ports") }
      return declared.filter { $0.text("name") == name && $0.text("protocol") == transport }
        .compactMap { $0["containerPort"]?.int }
        .map { Ports(transport: transport, numbers: Int($0)...Int($0)) }
    }
  }
}

extension Entry {
  func labelSelector() throws(LessonProblem) -> Selector {
    let text: String = try selector()
    return (try? Selector(parsing: text)) ?? .nothing
  }
}
