import Machines
import Resources
import Store
import Wire

/// The pods that a NetworkPolicy peer selects.
struct CalicoSelector: Sendable {
  /// The policy's namespace if the peer has no `namespaceSelector`; otherwise nil.
  let namespace: String?
  let namespaces: Selector
  let pods: Selector
  /// The selector in Calico's syntax, whose hash names the IP set.
  let text: String

  init(_ peer: NetworkPolicyPeer, in namespace: String) {
    self.namespace = peer.namespaceSelector == nil ? namespace : nil
    namespaces = peer.namespaceSelector.map { $0.requirements ?? .nothing } ?? .everything
    pods = peer.podSelector.map { $0.requirements ?? .nothing } ?? .everything
    let namespaceTerm =
      peer.namespaceSelector.map { selector in
        selector.selectsEverything
          ? "has(projectcalico.org/namespace)" : Self.all(Self.terms(selector, "pcns."))
      } ?? "projectcalico.org/namespace == \"\(namespace)\""
    let orchestratorTerm = "projectcalico.org/orchestrator == \"k8s\""
    let podTerms = peer.podSelector.map { Self.terms($0, "") } ?? []
    text = Self.all([namespaceTerm, Self.all([orchestratorTerm] + podTerms)])
  }

  /// - Parameter labels: the labels of the pod's namespace.
  func selects(_ pod: Object<Pod>, _ labels: StringMap) -> Bool {
    (namespace == nil || namespace == pod.namespace) && namespaces.matches(labels)
      && pods.matches(pod.metadata.labels)
  }

  private static func all(_ terms: [String]) -> String {
    terms.count == 1 ? terms[0] : "(" + terms.joined(separator: " && ") + ")"
  }

  private static func terms(_ selector: LabelSelector, _ prefix: String) -> [String] {
    selector.matchLabels.map { "\(prefix)\($0.key) == \"\($0.value)\"" }
      + selector.matchExpressions.map { term in
        let name = prefix + term.key
        let values = term.values.sortedByBytes().map { "\"\($0)\"" }.joined(separator: ", ")
        return switch term.operator {
        case "In": "\(name) in {\(values)}"
        case "NotIn": "\(name) not in {\(values)}"
        case "Exists": "has(\(name))"
        default: "!has(\(name))"
        }
      }
  }
}

/// An IP set that a rule needs: the addresses of the selected pods, or their addresses and port
/// numbers for a named port.
struct CalicoSet: Sendable {
  let selector: CalicoSelector?
  /// The protocol and name of a named port; nil for a set of addresses only.
  var port: (kind: String, name: String)?

  private var identifier: String {
    let pods = CalicoName.unique("s", selector?.text ?? "all()")
    return port.map { CalicoName.unique("n", "\(pods),\($0.kind),\($0.name)") } ?? pods
  }

  var name: String { CalicoName.set(identifier) }

  /// - Parameter labels: each namespace's labels, by name.
  func members(_ pods: [Object<Pod>], _ labels: [String: StringMap]) -> IPSet {
    var set = IPSet(name, port == nil ? .network : .addressAndPort)
    for pod in pods where selector?.selects(pod, labels[pod.namespace] ?? [:]) != false {
      guard let address = IPv4Address(parsing: pod.calicoAddress) else { continue }
      let network = CIDR(address, 32)
      guard let port else {
        set.add(IPSet.Entry(network))
        continue
      }
      for containerPort in (pod.spec.containers + pod.spec.initContainers).flatMap(\.ports)
      where containerPort.name == port.name
        && (containerPort.protocol.isEmpty ? "tcp" : containerPort.protocol.lowercased())
          == port.kind
      {
        set.add(
          IPSet.Entry(
            network, kind: CalicoRule.number(of: port.kind),
            port: UInt16(clamping: containerPort.containerPort)))
      }
    }
    return set
  }
}
