import Machines
import Resources
import Store
import Wire

/// The pods that a peer of a NetworkPolicy means, with the text that Calico names its set of addresses after.
struct CalicoSelector: Sendable {
  /// The policy's own namespace, where no others were chosen.
  let namespace: String?
  let namespaces: Selector
  let pods: Selector
  let text: String

  init(_ peer: NetworkPolicyPeer, in namespace: String) {
    self.namespace = peer.namespaceSelector == nil ? namespace : nil
    namespaces = peer.namespaceSelector.map { $0.requirements ?? .nothing } ?? .everything
    pods = peer.podSelector.map { $0.requirements ?? .nothing } ?? .everything
    let place =
      peer.namespaceSelector.map { selector in
        selector.selectsEverything
          ? "has(projectcalico.org/namespace)" : Self.all(Self.terms(selector, "pcns."))
      } ?? "projectcalico.org/namespace == \"\(namespace)\""
    let kind = "projectcalico.org/orchestrator == \"k8s\""
    let own = peer.podSelector.map { Self.terms($0, "") } ?? []
    text = Self.all([place, Self.all([kind] + own)])
  }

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

/// A set of addresses that a rule needs: of selected pods, or of those whose containers name a port.
struct CalicoSet: Sendable {
  let selector: CalicoSelector?
  /// The protocol's name and the port's; nil for addresses alone.
  var port: (kind: String, name: String)?

  private var identifier: String {
    let pods = CalicoName.unique("s", selector?.text ?? "all()")
    return port.map { CalicoName.unique("n", "\(pods),\($0.kind),\($0.name)") } ?? pods
  }

  var name: String { CalicoName.set(identifier) }

  func members(_ pods: [Object<Pod>], _ labels: [String: StringMap]) -> IPSet {
    var set = IPSet(name, port == nil ? .network : .addressAndPort)
    for pod in pods where selector?.selects(pod, labels[pod.namespace] ?? [:]) != false {
      guard let address = IPv4Address(parsing: pod.calicoAddress) else { continue }
      let network = CIDR(address, 32)
      guard let port else {
        set.add(IPSet.Entry(network))
        continue
      }
      for own in (pod.spec.containers + pod.spec.initContainers).flatMap(\.ports)
      where own.name == port.name
        && (own.protocol.isEmpty ? "tcp" : own.protocol.lowercased()) == port.kind
      {
        set.add(
          IPSet.Entry(
            network, kind: CalicoRule.number(of: port.kind),
            port: UInt16(clamping: own.containerPort)))
      }
    }
    return set
  }
}
