import Cluster
import Resources

/// Whom a NetworkPolicy is about and who enforces it; of a pod, the policies that select it.
struct PolicyText {
  @Shared private var world: World
  private let language: Language

  init(_ world: World, _ language: Language) {
    self.world = world
    self.language = language
  }

  /// Empty for objects of other kinds, and for pods that no policy selects.
  func text(of record: any Record) -> String {
    let lines: [Text]
    if let policy = record as? Object<NetworkPolicy> {
      lines = selected(by: policy) + enforcement(selected: pods(of: policy))
    } else if let pod = record as? Object<Pod> {
      lines = policies(for: pod)
    } else {
      return ""
    }
    return lines.map { $0[language] + "\n" }.joined()
  }

  private func selected(by policy: Object<NetworkPolicy>) -> [Text] {
    let names = pods(of: policy).map(\.name)
    if names.isEmpty {
      let labels = policy.spec.podSelector.formatted
      return [
        Text(
          "It selects no pods: none in namespace \(policy.namespace) has the labels \(labels).",
          "它没有选中任何 Pod：命名空间 \(policy.namespace) 中没有 Pod 带有标签 \(labels)。")
      ]
    }
    let list = names.prefix(5).joined(separator: ", ") + (names.count > 5 ? ", …" : "")
    let types = policy.spec.policyTypes
    return [Text("It selects: \(list)", "它选中了：\(list)")]
      + types.map { type in
        type == "Ingress"
          ? way(policy.spec.ingress.isEmpty, Text("ingress", "进入"))
          : way(policy.spec.egress.isEmpty, Text("egress", "发出"))
      }
  }

  private func way(_ isClosed: Bool, _ what: Text) -> Text {
    isClosed
      ? Text("No \(what.english) traffic is allowed.", "不允许任何流量\(what.chinese)。")
      : Text(
        "Only \(what.english) traffic that matches its rules is allowed.",
        "只允许其规则列出的流量\(what.chinese)。")
  }

  /// Says which component enforces the policy; a policy alone does nothing.
  private func enforcement(selected pods: [Object<Pod>]) -> [Text] {
    guard world.enforcesPolicies else {
      let page =
        "https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/canal.yaml"
      return [
        Text(
          "It is not enforced, because flannel does not implement NetworkPolicy. Canal does (re-create existing pods afterward): kubectl apply -f \(page)",
          "没有组件执行它：flannel 只负责转发数据包。可以安装 Canal（安装前已有的 Pod 需要重建）：kubectl apply -f \(page)")
      ]
    }
    let free = pods.filter { !world.isPoliced($0) && !$0.spec.nodeName.isEmpty }.map(\.name)
    if free.isEmpty { return [] }
    let list = free.joined(separator: ", ")
    return [
      Text(
        "It does not apply to pods created before Calico was installed; re-create them: \(list)",
        "它对安装 Calico 之前就存在的 Pod 不起作用，需要重建：\(list)")
    ]
  }

  private func policies(for pod: Object<Pod>) -> [Text] {
    let own = all(NetworkPolicy.self).filter { selects($0, pod) }
    if own.isEmpty { return [] }
    func names(_ type: String) -> Text {
      let names = own.filter { $0.spec.policyTypes.contains(type) }.map(\.name)
      return names.isEmpty
        ? Text("none, so all traffic is allowed", "无，因此全部放行")
        : Text(names.joined(separator: ", "), names.joined(separator: "、"))
    }
    let (ingress, egress) = (names("Ingress"), names("Egress"))
    return [
      Text(
        "Ingress NetworkPolicies: \(ingress.english)",
        "约束入站流量的 NetworkPolicy：\(ingress.chinese)"),
      Text(
        "Egress NetworkPolicies: \(egress.english)",
        "约束出站流量的 NetworkPolicy：\(egress.chinese)"),
    ] + enforcement(selected: [pod])
  }

  private func pods(of policy: Object<NetworkPolicy>) -> [Object<Pod>] {
    all(Pod.self).filter { selects(policy, $0) && !$0.body.isTerminal }
  }

  private func selects(_ policy: Object<NetworkPolicy>, _ pod: Object<Pod>) -> Bool {
    policy.namespace == pod.namespace && !pod.spec.hostNetwork
      && policy.spec.podSelector.requirements?.matches(pod.metadata.labels) == true
  }

  private func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    world.api.store.tables[Catalog.index(of: kind)].sorted().compactMap { $0 as? Object<K> }
  }
}
