import Messages
import Resources

/// The part of a NetworkPolicy rule that a packet fails to match, with the expected and actual
/// values.
typealias PolicyMiss = (part: PolicyPart, mismatch: Mismatch)

/// A part of a NetworkPolicy rule that can reject a packet.
enum PolicyPart {
  case port, ipBlock, namespaceSelector, podSelector
  /// The policy's own namespace, which a peer without a namespaceSelector implies.
  case namespace

  func setting(_ direction: CalicoRule.Direction) -> Setting {
    self == .podSelector || self == .namespaceSelector
      ? .selector("spec.\(direction)") : .field("spec.\(direction)")
  }

  /// The command whose output shows the policy's value in a mismatch.
  func evidence(
    in policy: Object<NetworkPolicy>, _ direction: CalicoRule.Direction, _ miss: Mismatch
  )
    -> Evidence
  {
    let rules: [[NetworkPolicyPeer]] =
      direction == .ingress ? policy.spec.ingress.map(\.from) : policy.spec.egress.map(\.to)
    if self == .namespace,
      let index = rules.firstIndex(where: {
        $0.contains { $0.podSelector != nil } && $0.allSatisfy { $0.namespaceSelector == nil }
      })
    {
      return Evidence.kubectl(
        "get networkpolicy \(policy.name) -o jsonpath='{.spec.\(direction)[\(index)]}'",
        in: policy.namespace
      ).lacking("namespaceSelector")
    }
    let isEntireSelector: Bool =
      self == .namespaceSelector
      && rules.joined().contains { $0.namespaceSelector?.requirements?.text == miss.wanted }
    return .describe(policy, shows: (isEntireSelector ? "NamespaceSelector: " : "") + miss.wanted)
  }

  var fix: Text? {
    switch self {
    case .ipBlock: nil
    case .port: Text("Allow the pod's port (targetPort) and protocol", "放行 Pod 的端口（targetPort）及其协议")
    case .namespace: Text("Add a namespaceSelector to the peer", "为该对端添加 namespaceSelector")
    case .namespaceSelector, .podSelector:
      Text(
        "Correct the selector or label; two selectors in one item must both match",
        "改正选择器或标签；同一列表项中的两个选择器须同时满足")
    }
  }
}
