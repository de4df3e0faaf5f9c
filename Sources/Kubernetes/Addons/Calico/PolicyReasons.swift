import Messages
import Resources
import Store
import Wire

// Explains for `why` how NetworkPolicies drop a packet or fail to select any pod.
extension Store {
  /// The pods that policies can apply to, which are those with their own IP address.
  var policedPods: [Object<Pod>] {
    tables[Catalog.pods].records.compactMap { $0 as? Object<Pod> }.filter { $0.calicoAddress != "" }
  }

  package func pods(of policy: Object<NetworkPolicy>) -> [Object<Pod>] {
    policedPods.filter(CalicoPolicy(policy).selects)
  }

  /// Explains which policy dropped a packet, and how the packet differs from the closest rule. Nil
  /// if no policy drops it.
  ///
  /// The addresses and port are those after DNAT, and `transport` is a protocol such as `TCP`.
  package func policyDrop(
    from: String, to: String, _ port: UInt16, _ transport: String, isEgress: Bool
  )
    -> Reason?
  {
    let ends = [from, to].map { address in policedPods.first { $0.calicoAddress == address } }
    guard let pod = ends[isEgress ? 0 : 1] else { return nil }
    let peer: Object<Pod>? = ends[isEgress ? 1 : 0]
    let address: String = isEgress ? to : from
    let direction: CalicoRule.Direction = isEgress ? .egress : .ingress
    var best: (policy: Object<NetworkPolicy>, miss: PolicyMiss?, distance: Int)?
    let policies: [any Record] = tables[Catalog.index(of: NetworkPolicy.self)].sorted()
    for case let policy as Object<NetworkPolicy> in policies {
      let converted = CalicoPolicy(policy)
      guard converted.selects(pod), let rules = converted.rules(direction) else { continue }
      best = best ?? (policy, nil, .max)
      for rule in rules {
        let ports: PolicyMiss? = rule.miss(port, transport, to: ends[1], at: to).map { (.port, $0) }
        let peers: [PolicyMiss] = misses(of: rule, peer, at: address)
        guard let first = peers.first ?? ports else { return nil }
        // A DNS rule is never the closest rule for other traffic, and vice versa.
        if rule.ports.contains(53...53) != (port == 53) { continue }
        // A near miss of a selector costs 2, a wrong port 3, and an unrelated peer 4.
        let distance: Int = peers.reduce(ports == nil ? 0 : 3) {
          $0 + ($1.mismatch.found == nil ? 4 : 2)
        }
        if distance < best?.distance ?? .max { best = (policy, first, distance) }
      }
    }
    guard let (policy, miss, _) = best else { return nil }
    let title: String = policy.title
    let peerName: String = peer?.title ?? address
    let traffic: String = port == 53 ? "DNS (53/\(transport))" : "\(port)/\(transport)"
    let isolation: Reason = Reason(
      .init(policy), .denied(.port(Int(port)), by: .field("spec.\(direction)")),
      Text(
        "\(title) isolates \(pod.title) for \(direction), and no rule allows \(traffic) \(isEgress ? "to" : "from") \(peerName)",
        "\(title) 对 \(pod.title) 实施 \(direction) 隔离，且没有规则放行\(isEgress ? "发往" : "来自") \(peerName) 的 \(traffic)"
      ), fix: Text("Add an \(direction) rule for that traffic", "为该流量添加 \(direction) 规则"),
      evidence: [.describe(policy, shows: "Allowing \(direction) traffic")])
    guard let (part, miss) = miss, !miss.wanted.isEmpty else { return isolation }
    var text: Text = miss.sentence(for: title)
    if part == .port, let found = miss.found {
      text = Text(
        "\(title) allows port \(miss.wanted), but the packet goes to \(found) of \(miss.nearest); policies see the pod's port, not a Service's",
        "\(title) 放行端口 \(miss.wanted)，但数据包发往 \(miss.nearest) 的 \(found)；策略看到的是 Pod 端口，而非 Service 端口"
      )
    } else if part == .namespace, let found = miss.found {
      text = Text(
        "A podSelector alone in \(title) covers only namespace \(miss.wanted), but \(peerName) is in \(found)",
        "\(title) 中单独的 podSelector 只涵盖命名空间 \(miss.wanted)，但 \(peerName) 位于 \(found)")
    }
    return isolation.because(
      Reason(
        .init(policy), .mismatch(part.setting(direction), wanted: miss.wanted, found: miss.found),
        text,
        fix: part.fix,
        evidence: [part.evidence(in: policy, direction, miss)]
          + evidence(of: part, miss, part == .port ? ends[1] : peer, port)))
  }

  /// The commands whose output shows the packet's value in a mismatch.
  private func evidence(of part: PolicyPart, _ miss: Mismatch, _ pod: Object<Pod>?, _ port: UInt16)
    -> [Evidence]
  {
    guard let pod else { return [] }
    switch part {
    case .port:
      for case let service as Object<Service> in tables[Catalog.services].sorted(
        namespace: pod.namespace)
      where !service.spec.selector.isEmpty
        && Selector(labels: service.spec.selector).matches(pod.metadata.labels)
      {
        guard
          let target = service.spec.ports.first(where: { pod.spec.port($0) == Int32(port) })?
            .targetPort
        else { continue }
        return [.yaml(service, shows: "targetPort: " + target.text)]
      }
      return []
    case .namespace: return [Evidence("kubectl get pods -A", shows: pod.name)]
    case .ipBlock:
      return [.kubectl("get pod \(pod.name) -o wide", in: pod.namespace, shows: pod.status.podIP)]
    case .namespaceSelector, .podSelector:
      let labels: Evidence =
        part == .podSelector
        ? .kubectl("get pod \(pod.name) --show-labels", in: pod.namespace, shows: miss.found ?? "")
        : Evidence("kubectl get namespace \(pod.namespace) --show-labels", shows: miss.found ?? "")
      return [miss.found == nil ? labels.lacking(miss.wanted) : labels]
    }
  }

  /// The ways in which a peer fails to match a rule; empty if it matches. `pod` is nil if the
  /// address belongs to no pod.
  func misses(of rule: CalicoRule, _ pod: Object<Pod>?, at address: String) -> [PolicyMiss] {
    guard let peer = rule.selector, let pod else {
      let containsAddress = {
        CIDR(parsing: $0)?.contains(IPv4Address(parsing: address) ?? .loopback) == true
      }
      let wanted: String = rule.exceptions.first(where: containsAddress) ?? rule.network
      if rule.selector == nil, wanted == rule.network, wanted == "" || containsAddress(wanted) {
        return []
      }
      let field: String = containsAddress(wanted) ? "ipBlock except" : "ipBlock"
      return [
        (.ipBlock, Mismatch(field, wanted: wanted, nearest: pod?.title ?? "peer", found: address))
      ]
    }
    let requiredNamespace: String = peer.namespace ?? pod.namespace
    let scope = Mismatch(
      "namespace", wanted: requiredNamespace, nearest: pod.title, found: pod.namespace)
    let peerNamespace: [any Record] = tables[Catalog.namespaces].sorted { $0.name == pod.namespace }
    var found: [PolicyMiss] = requiredNamespace == pod.namespace ? [] : [(.namespace, scope)]
    if let near = Mismatch.labels(peer.namespaces, among: peerNamespace) {
      found.append((.namespaceSelector, near.mismatch))
    }
    if let near = Mismatch.labels(peer.pods, among: [pod]) {
      found.append((.podSelector, near.mismatch))
    }
    return found
  }

  /// Reports a policy's selectors that match nothing. Each is a fault only if an existing label
  /// looks like the intended one, and otherwise a remark.
  package func emptySelectors(of policy: Object<NetworkPolicy>) -> [Reason] {
    let converted = CalicoPolicy(policy)
    let pods: [Object<Pod>] = policedPods
    let local: [any Record] = pods.filter { $0.namespace == policy.namespace }
    var checks: [(String, Selector, [any Record])] = [
      ("spec.podSelector", converted.selector, local)
    ]
    for peer in ((converted.ingress ?? []) + (converted.egress ?? [])).compactMap(\.selector) {
      checks.append(("namespaceSelector", peer.namespaces, tables[Catalog.namespaces].sorted()))
      checks.append(("podSelector", peer.pods, peer.namespace == nil ? pods : local))
    }
    return checks.compactMap { field, selector, records in
      guard let (near, miss) = Mismatch.labels(selector, among: records) else { return nil }
      let found = miss.found ?? near.metadata.labels.selectorText.orNone
      let kind = near.resource
      let isSameValue: Bool = found.drop { $0 != "=" } == miss.wanted.drop { $0 != "=" }
      return Reason(
        .init(policy), .mismatch(.selector(field), wanted: miss.wanted, found: miss.found),
        Text(
          "The \(field) \(selector) in \(policy.title) matches no \(kind.cliName); the nearest is \(near.name) (\(found))",
          "\(policy.title) 的 \(field) \(selector) 没有匹配任何 \(kind.kind)；最接近的是 \(near.name)（\(found)）"),
        severity: isSameValue || Spelling.distance(found, miss.wanted) == 1 ? .fault : .remark,
        fix: Text("Correct the selector, or add that label", "改正选择器，或添加该标签"),
        evidence: [
          .describe(policy, shows: miss.wanted),
          .kubectl("get \(kind.plural) --show-labels", in: near.namespace, shows: found),
        ])
    }
  }
}

extension CalicoRule {
  /// How a packet's port or protocol fails to match the rule; nil if both match.
  func miss(_ port: UInt16, _ transport: String, to pod: Object<Pod>?, at address: String)
    -> Mismatch?
  {
    let named = pod?.spec.containers.flatMap(\.ports).filter { namedPorts.contains($0.name) } ?? []
    let names = ports.map { "\($0.lowerBound)" + ($0.count > 1 ? "-\($0.upperBound)" : "") }
    let isListed = ports.contains { $0 ~= port } || named.contains { $0.containerPort == port }
    let first = (names + namedPorts).first
    let kind = kind?.uppercased() ?? transport
    if kind == transport, first == nil || isListed { return nil }
    let wanted: String = "\(first ?? "")/\(kind)"
    let found: String = "\(port)/\(transport)"
    return Mismatch("port", wanted: wanted, nearest: pod?.title ?? address, found: found)
  }
}
