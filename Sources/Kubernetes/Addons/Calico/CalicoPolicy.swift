import Resources
import Store

/// A NetworkPolicy converted to Calico's model.
struct CalicoPolicy: Sendable {
  let namespace: String
  /// Calico's name for the policy, `NAMESPACE/knp.default.NAME`.
  let name: String
  let selector: Selector
  /// Nil if the policy does not apply to this direction. An empty list allows nothing.
  let ingress: [CalicoRule]?
  let egress: [CalicoRule]?

  init(_ policy: Object<NetworkPolicy>) {
    namespace = policy.namespace
    name = "\(policy.namespace)/knp.default.\(policy.name)"
    selector = policy.spec.podSelector.requirements ?? .nothing
    let types = policy.spec.policyTypes
    ingress =
      types.contains("Ingress")
      ? policy.spec.ingress.flatMap {
        CalicoRule.rules($0.from, $0.ports, .ingress, in: policy.namespace)
      } : nil
    egress =
      types.contains("Egress")
      ? policy.spec.egress.flatMap {
        CalicoRule.rules($0.to, $0.ports, .egress, in: policy.namespace)
      } : nil
  }

  func selects(_ pod: Object<Pod>) -> Bool {
    pod.namespace == namespace && selector.matches(pod.metadata.labels)
  }

  func rules(_ direction: CalicoRule.Direction) -> [CalicoRule]? {
    direction == .ingress ? ingress : egress
  }

  func chainName(_ direction: CalicoRule.Direction) -> String {
    CalicoName.chain(direction == .ingress ? "cali-pi-" : "cali-po-", "default/" + name)
  }

  func chain(_ direction: CalicoRule.Direction) -> CalicoChain {
    CalicoChain.named(
      chainName(direction), "Policy \(name) \(direction.rawValue)",
      (rules(direction) ?? []).flatMap(\.lines))
  }
}

extension CalicoChain {
  /// A chain whose first rule has a descriptive comment. Trailing RETURN rules are dropped, because
  /// a chain returns at its end anyway.
  static func named(_ name: String, _ comment: String, _ lines: [Line]) -> CalicoChain {
    var lines = lines
    while lines.last?.action == "--jump RETURN" { lines.removeLast() }
    if lines.isEmpty { lines = [Line()] }
    lines[0].comments.append(comment)
    return CalicoChain(name, lines)
  }
}
