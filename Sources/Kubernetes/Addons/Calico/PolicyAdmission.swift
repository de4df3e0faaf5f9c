import Messages
import Resources
import Store

// Explains for `why` how NetworkPolicies allow a connection.
extension Store {
  /// Remarks on why a TCP connection from `address` to `server` is allowed: for each direction, the
  /// rule that matches, or else why a policy that might be expected to apply does not.
  package func policyAdmissions(from address: String, to server: Object<Pod>, _ port: UInt16)
    -> [Reason]
  {
    let client: Object<Pod>? = policedPods.first { $0.calicoAddress == address }
    let policies: [Object<NetworkPolicy>] = tables[Catalog.index(of: NetworkPolicy.self)].sorted()
      .compactMap { $0 as? Object<NetworkPolicy> }
    let found: [Reason] = [CalicoRule.Direction.ingress, .egress].compactMap { direction in
      guard let pod = direction == .ingress ? server : client else { return nil }
      let peer: Object<Pod>? = direction == .ingress ? client : server
      return admission(
        direction, of: pod, peer?.title ?? address,
        policies.filter { CalicoPolicy($0).selects(pod) }
      ) {
        $0.miss(port, "TCP", to: server, at: server.status.podIP) == nil
          && misses(of: $0, peer, at: peer?.status.podIP ?? address).isEmpty
      }
    }
    guard found.isEmpty,
      let policy = policies.first(where: { $0.namespace == server.namespace }) ?? policies.first
    else { return found }
    let converted = CalicoPolicy(policy)
    if policies.map(CalicoPolicy.init).contains(where: { $0.selects(server) && $0.ingress != nil })
    {
      return []
    }
    var setting: Setting = .selector("spec.podSelector")
    var gap = Text("selects only \(converted.selector)", "只选择 \(converted.selector)")
    if policy.namespace != server.namespace {
      setting = .field("metadata.namespace")
      gap = Text(
        "applies only in namespace \(policy.namespace), not in \(server.namespace)",
        "只作用于命名空间 \(policy.namespace)，而不是 \(server.namespace)")
    } else if converted.selects(server) {
      setting = .field("spec.policyTypes")
      gap = Text("has no Ingress in its policyTypes", "的 policyTypes 中没有 Ingress")
    }
    return [
      Reason(
        .init(policy), .applies(setting),
        Text(
          "No NetworkPolicy isolates \(server.title) for ingress, so it accepts every connection; \(policy.title) \(gap.english)",
          "没有 NetworkPolicy 对 \(server.title) 实施 ingress 隔离，因此它接受所有连接；\(policy.title) \(gap.chinese)"
        ),
        severity: .remark,
        evidence: [
          Evidence("kubectl get networkpolicy -A", shows: policy.name),
          .kubectl("get pod \(server.name) --show-labels", in: server.namespace),
        ])
    ]
  }

  /// Names the first rule that allows the connection in one direction, or remarks that
  /// `policyTypes` disables the egress rules.
  ///
  /// - Parameter policies: the policies that select `pod`.
  private func admission(
    _ direction: CalicoRule.Direction, of pod: Object<Pod>, _ peer: String,
    _ policies: [Object<NetworkPolicy>], matches: (CalicoRule) -> Bool
  ) -> Reason? {
    let isolating: [Object<NetworkPolicy>] = policies.filter {
      CalicoPolicy($0).rules(direction) != nil
    }
    for policy in isolating {
      let rules: [([NetworkPolicyPeer], [NetworkPolicyPort])] =
        direction == .ingress
        ? policy.spec.ingress.map { ($0.from, $0.ports) }
        : policy.spec.egress.map { ($0.to, $0.ports) }
      for (index, (peers, ports)) in rules.enumerated() {
        guard
          let rule = CalicoRule.rules(peers, ports, direction, in: policy.namespace).first(
            where: matches)
        else { continue }
        let field: String = "spec.\(direction)[\(index)]"
        var detail: Text = .none
        if peers.count > 1 {
          detail = Text(
            "; the items of its list are alternatives (OR), and only selectors in one item must both match",
            "；列表各项之间是“或”的关系，只有同一项中的选择器才须同时满足")
        } else if let other = isolating.first(where: { $0.name != policy.name }) {
          detail = Text(
            "; policies only add permissions, so \(other.title) cannot deny it",
            "；策略的放行范围取并集，因此 \(other.title) 无法禁止该连接")
        } else if rules.count > 1 {
          detail = Text("; one matching rule is enough", "；只要有一条规则匹配就会放行")
        }
        let ends: [String] = direction == .ingress ? [peer, pod.title] : [pod.title, peer]
        return Reason(
          .init(policy), .applies(.field(field)),
          Text(
            "\(policy.title) allows the connection from \(ends[0]) to \(ends[1]), because \(field) admits \(rule.scope.english)\(detail.english)",
            "\(policy.title) 放行了从 \(ends[0]) 到 \(ends[1]) 的连接，因为 \(field) 允许\(rule.scope.chinese)\(detail.chinese)"
          ),
          severity: .remark, evidence: [.describe(policy, shows: "Allowing \(direction) traffic")])
      }
    }
    guard isolating.isEmpty, direction == .egress,
      let policy = policies.first(where: { !$0.spec.egress.isEmpty })
    else { return nil }
    return Reason(
      .init(policy), .overridden(.field("spec.egress"), by: .field("spec.policyTypes")),
      Text(
        "The egress rules of \(policy.title) are ignored, because its policyTypes lacks Egress",
        "\(policy.title) 的 policyTypes 中没有 Egress，因此它的 egress 规则被忽略"),
      severity: .remark, fix: Text("Add Egress to policyTypes", "在 policyTypes 中加入 Egress"),
      evidence: [.describe(policy, shows: "Not affecting egress traffic")])
  }
}

extension CalicoRule {
  /// Describes the peers that the rule allows.
  fileprivate var scope: Text {
    guard let selector else {
      return network.isEmpty
        ? Text("every peer, as it lists none", "任何对端（规则中未列出对端）")
        : Text("ipBlock " + network, "网段 " + network)
    }
    let pods: Text =
      selector.pods.isEmpty
      ? Text("every pod", "的所有 Pod")
      : Text("pods with \(selector.pods)", "带有 \(selector.pods) 的 Pod")
    let labeled: Text =
      selector.namespaces.isEmpty
      ? Text("any namespace", "任意命名空间")
      : Text("namespaces with \(selector.namespaces)", "带有 \(selector.namespaces) 的命名空间")
    let namespaceText: Text =
      selector.namespace.map { Text("namespace \($0)", "命名空间 \($0) ") } ?? labeled
    return Text(
      "\(pods.english) in \(namespaceText.english)", "\(namespaceText.chinese)中\(pods.chinese)")
  }
}
