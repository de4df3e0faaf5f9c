import Messages
import Resources
import Store

// Why NetworkPolicies let a connection through.
extension Store {
  /// A remark for each direction in which a policy might have been expected to apply.
  package func policyAdmissions(from address: String, to server: Object<Pod>, _ port: UInt16)
    -> [Reason]
  {
    let client: Object<Pod>? = policedPods.first { $0.calicoAddress == address }
    let policies: [Object<NetworkPolicy>] = tables[Catalog.index(of: NetworkPolicy.self)].sorted()
      .compactMap { $0 as? Object<NetworkPolicy> }
    let found: [Reason] = [CalicoRule.Direction.ingress, .egress].compactMap { side in
      guard let pod = side == .ingress ? server : client else { return nil }
      let peer: Object<Pod>? = side == .ingress ? client : server
      return admission(
        side, of: pod, peer?.title ?? address, policies.filter { CalicoPolicy($0).selects(pod) }
      ) {
        $0.miss(port, "TCP", to: server, at: server.status.podIP) == nil
          && misses(of: $0, peer, at: peer?.status.podIP ?? address).isEmpty
      }
    }
    guard found.isEmpty,
      let policy = policies.first(where: { $0.namespace == server.namespace }) ?? policies.first
    else { return found }
    let own = CalicoPolicy(policy)
    if policies.map(CalicoPolicy.init).contains(where: { $0.selects(server) && $0.ingress != nil })
    {
      return []
    }
    var setting: Setting = .selector("spec.podSelector")
    var gap = Text("selects only \(own.selector)", "只选择 \(own.selector)")
    if policy.namespace != server.namespace {
      setting = .field("metadata.namespace")
      gap = Text(
        "applies only in namespace \(policy.namespace), not in \(server.namespace)",
        "只作用于命名空间 \(policy.namespace)，而不是 \(server.namespace)")
    } else if own.selects(server) {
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

  private func admission(
    _ side: CalicoRule.Direction, of pod: Object<Pod>, _ peer: String,
    _ policies: [Object<NetworkPolicy>], matches: (CalicoRule) -> Bool
  ) -> Reason? {
    let isolating: [Object<NetworkPolicy>] = policies.filter { CalicoPolicy($0).rules(side) != nil }
    for policy in isolating {
      let rules: [([NetworkPolicyPeer], [NetworkPolicyPort])] =
        side == .ingress
        ? policy.spec.ingress.map { ($0.from, $0.ports) }
        : policy.spec.egress.map { ($0.to, $0.ports) }
      for (index, (peers, ports)) in rules.enumerated() {
        guard
          let rule = CalicoRule.rules(peers, ports, side, in: policy.namespace).first(
            where: matches)
        else { continue }
        let field: String = "spec.\(side)[\(index)]"
        var end: Text = .none
        if peers.count > 1 {
          end = Text(
            "; the items of its list are alternatives (OR), and only selectors in one item must both match",
            "；列表各项之间是“或”的关系，只有同一项中的选择器才须同时满足")
        } else if let other = isolating.first(where: { $0.name != policy.name }) {
          end = Text(
            "; policies only add permissions, so \(other.title) cannot deny it",
            "；策略的放行范围取并集，因此 \(other.title) 无法禁止该连接")
        } else if rules.count > 1 {
          end = Text("; one matching rule is enough", "；只要有一条规则匹配就会放行")
        }
        let ends: [String] = side == .ingress ? [peer, pod.title] : [pod.title, peer]
        return Reason(
          .init(policy), .applies(.field(field)),
          Text(
            "\(policy.title) allows the connection from \(ends[0]) to \(ends[1]), because \(field) admits \(rule.scope.english)\(end.english)",
            "\(policy.title) 放行了从 \(ends[0]) 到 \(ends[1]) 的连接，因为 \(field) 允许\(rule.scope.chinese)\(end.chinese)"
          ),
          severity: .remark, evidence: [.describe(policy, shows: "Allowing \(side) traffic")])
      }
    }
    guard isolating.isEmpty, side == .egress,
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
  /// The peers that it admits.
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
    let place: Text = selector.namespace.map { Text("namespace \($0)", "命名空间 \($0) ") } ?? labeled
    return Text("\(pods.english) in \(place.english)", "\(place.chinese)中\(pods.chinese)")
  }
}
