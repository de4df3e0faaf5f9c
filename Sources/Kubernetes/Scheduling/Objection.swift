import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// One filter's rejection of a pod on a node, with the state needed to explain it for `why`.
struct Objection {
  let cycle: Cycle
  let info: NodeRecord
  let snapshot: NodeSnapshot
  let rejection: Rejection

  var plugin: String { rejection.plugin }
  /// The node's name with a short cause, such as `worker1 (taint)`.
  var summary: Text {
    let (english, chinese): (String, String) =
      switch plugin {
      case TaintToleration.name: ("taint", "有污点")
      case NodeAffinity.name: ("labels do not match", "标签不符")
      case NodePorts.name: ("host port in use", "宿主机端口被占用")
      case NodeResourcesFit.name where scarce.isEmpty: ("too many pods", "Pod 过多")
      case NodeResourcesFit.name: ("too little " + scarce, scarce + " 不足")
      case PodTopologySpread.name: ("topology spread", "拓扑分布约束")
      case InterPodAffinity.name: ("rules about other pods", "与其他 Pod 的亲和性规则")
      default: ("volume not available", "卷不可用")
      }
    return Text("\(node) (\(english))", "\(node)（\(chinese)）")
  }
  private var pod: Object<Pod> { cycle.pod }
  private var node: String { info.node.name }
  /// The node's unrequested amount of the `scarce` resource.
  private var free: Int64 { amount(info.allocatable) -| amount(info.requested) }
  private var labels: StringMap { info.node.metadata.labels }
  private var taint: Taint? { TaintToleration.untolerated(info.node, cycle.demand.tolerations) }

  /// Runs the filters on a node without stopping at the first rejection, as scheduling does. Only
  /// the non-local filters are limited to their first.
  static func all(_ cycle: Cycle, _ info: NodeRecord, _ snapshot: NodeSnapshot) -> [Objection] {
    let local = [TaintToleration.filter, NodeAffinity.filter, NodePorts.filter]
    let rest = [
      NodeResourcesFit.filter(cycle.demand, info), cycle.nonLocalRejection(info, snapshot),
    ]
    return (local.map { $0(cycle.demand, info) } + rest)
      .compactMap { $0 }.filter { cycle.demand.runsFilter($0.plugin) }
      .map { Objection(cycle: cycle, info: info, snapshot: snapshot, rejection: $0) }
  }

  /// A sort key for a node's objections. It is lowest for the node that the pod's author probably
  /// intended, and then for the node with the most free capacity.
  static func distance(_ objections: [Objection]) -> (Int, Int64) {
    (objections.reduce(0) { $0 + $1.weight }, -(objections.map(\.free).min() ?? 0))
  }

  /// How strongly this rejection suggests that the pod was never meant for the node. A label
  /// mismatch or a control plane taint weighs more than a shortage or a mistyped toleration.
  var weight: Int {
    switch plugin {
    case NodeAffinity.name: 64
    case VolumeBinding.name, VolumeZone.name: 32
    case TaintToleration.name where isCondition || toleration != nil: 1
    case TaintToleration.name: taint?.key.hasPrefix("node-role.") == true ? 16 : 3
    default: 2 * rejection.reasons.count
    }
  }

  /// The cause of the rejection; nil if none is found here, in which case the pod's claims explain
  /// it.
  var reason: Reason? {
    let needs: RequiredNodeAffinity = cycle.demand.requiredNodeAffinity
    func misses(_ term: NodeTerm) -> Int {
      term.labels.requirements.count { !Selector([$0]).matches(labels) }
    }
    let nearest: NodeTerm? = needs.terms?.min { misses($0) < misses($1) }
    let selector: Selector = needs.selector.adding(nearest?.labels ?? .everything)
    let message: String = rejection.reasons.joined(separator: ", ")
    return switch plugin {
    case TaintToleration.name: taint.map(reason(for:))
    case NodeAffinity.name: unmet(selector, needs.terms == nil ? "nodeSelector" : "nodeAffinity")
    case NodePorts.name: portReason
    case NodeResourcesFit.name where !scarce.isEmpty: resourceReason
    case VolumeBinding.name: volumeReason
    case PodTopologySpread.name: spreadReason
    case InterPodAffinity.name:
      cycle.podAffinity?.satisfiesAffinity(labels) == false ? affinity : antiAffinity
    default:
      Reason(
        .init(pod), .denied(Setting(info.node), by: .program(plugin)),
        Text("\(node): \(message)", "\(node)：\(message)"))
    }
  }

  /// True if the taint reflects the node's condition.
  private var isCondition: Bool { taint?.key.hasPrefix("node.kubernetes.io/") == true }

  /// The toleration that was probably meant for the taint, as a `Taint` for printing: one with a
  /// similar key, or one for another node role.
  private var toleration: Taint? {
    let all = pod.spec.tolerations.map { Taint(key: $0.key, value: $0.value, effect: $0.effect) }
    return all.first { !isCondition && Spelling.distance($0.key, taint?.key ?? "") < 3 }
      ?? all.first { $0.key.hasPrefix("node-role.") && taint?.key.hasPrefix("node-role.") == true }
  }

  private func reason(for taint: Taint) -> Reason {
    let isCordon: Bool = isCondition && info.node.spec.unschedulable
    let command: String = isCordon ? "uncordon " + node : "taint node \(node) \(taint.key)-"
    let reason = Reason(
      .init(pod),
      isCordon
        ? .applies(.field("spec.unschedulable"))
        : .mismatch(.field("spec.tolerations"), wanted: taint.text, found: toleration?.text),
      Text(
        "Node \(node) \(isCordon ? "is cordoned and " : "")has the taint \(taint.text), but \(pod.title) \(toleration.map { "tolerates " + $0.text } ?? "has no toleration for it")",
        "节点 \(node) \(isCordon ? "已被 cordon，" : "")有污点 \(taint.text)，但 \(pod.title) \(toleration.map { "容忍的是 " + $0.text } ?? "没有对应的容忍")"
      ),
      fix: Text(
        "Run kubectl \(command)\(isCordon ? "" : ", or add a toleration with that key, value and effect")",
        "运行 kubectl \(command)\(isCordon ? "" : "，或添加 key、value 和 effect 都相同的容忍")"),
      evidence: [.describe(info.node, shows: taint.text)]
        + (isCordon ? [] : [.tolerations(of: pod.spec, in: pod, for: taint)])
    ).fixed(by: "kubectl " + command).owned(by: isCordon ? .init(info.node) : nil)
    if isCordon || !isCondition { return reason }
    return Reason(reason.subject, .symptom, reason.sentence).blocked(by: .init(info.node))
  }

  /// Explains a selector that a node fails, by comparing it with the closest of the nodes that the
  /// pod selects, or of all nodes if it selects none.
  ///
  /// - Parameter volume: the PersistentVolume that has the selector; nil if the pod has it.
  private func unmet(_ selector: Selector, _ field: String, ofVolume volume: String? = nil)
    -> Reason?
  {
    let all: [Object<Node>] = [info.node] + snapshot.nodes.map(\.node)
    let selected: [Object<Node>] = all.filter(cycle.demand.requiredNodeAffinity.match)
    guard let miss = Mismatch.labels(selector, among: selected.isEmpty ? all : selected)?.mismatch
    else { return nil }
    let key: String = selector.requirements.first { $0.text == miss.wanted }?.key ?? ""
    let isUnused: Bool = miss.found == nil && all.allSatisfy { $0.metadata.labels[key] == nil }
    let nodes = Evidence("kubectl get nodes --show-labels", shows: miss.found ?? "")
    let selectorEvidence: Evidence =
      volume.map { Evidence("kubectl describe pv " + $0, shows: key) } ?? pod.spec.nodeSelector[key]
      .map { .line(key, $0, of: pod) } ?? .yaml(pod, shows: key)
    let owner: String? = volume.map { "PersistentVolume " + $0 }
    let text: Text = miss.sentence(for: "\(owner ?? pod.title) (\(field))")
    return Reason(
      .init(pod), .mismatch(.selector(field), wanted: miss.wanted, found: miss.found),
      Text(
        text.english + ", and no other node that the pod may use matches",
        text.chinese + "，该 Pod 可用的其他节点也不符合"),
      fix: Text(
        "Correct the \(owner == nil ? field : "volume's nodeAffinity or the pod's choice of nodes"), or label a node",
        "改正 \(field)\(owner == nil ? "" : " 或 Pod 对节点的限制")，或为节点添加该标签"),
      evidence: [selectorEvidence, isUnused ? nodes.lacking("," + key + "=") : nodes]
    ).owned(by: volume.map { .object(kind: Catalog.volumes, ObjectKey("", $0)) })
  }

  private var volumeReason: Reason? {
    let storage: StorageView = snapshot.storage
    return cycle.demand.claims.compactMap { storage.claims[ObjectKey(pod.namespace, $0)] }
      .compactMap { $0.isBound ? $0.volumeName : VolumeBinding.match($0, on: nil, storage) }
      .compactMap { name in
        let labels: Selector = storage.volume(name)?.nodeTerms?.first?.labels ?? .everything
        return unmet(labels, "nodeAffinity", ofVolume: name)
      }.first
  }

  /// The first resource that the node has too little of; empty if there is none.
  private var scarce: String {
    pod.requests.map { $0.0 }.first(where: rejection.insufficientResources.contains) ?? ""
  }

  private func amount(_ all: Amounts) -> Int64 {
    ["cpu": all.cpu, "memory": all.memory, "ephemeral-storage": all.storage][scarce] ?? all[scarce]
  }

  private var resourceReason: Reason {
    let name = scarce
    let requested = amount(cycle.demand.requests)
    let total = amount(info.allocatable)
    func size(_ placed: NodeRecord.Placed) -> Int64 { amount(placed.demand.content.requests) }
    func text(_ amount: Int64) -> String {
      // Rounds down to whole mebibytes.
      let rounded: Int64 = amount >= 1 << 20 ? (amount >> 20) << 20 : amount
      return (name == "cpu" ? Quantity(milli: amount) : Quantity(rounded, .binarySI)).text
    }
    let largestPod: NodeRecord.Placed? =
      requested > total ? nil : info.pods.max { size($0) < size($1) }
    let defaults: String = pod.metadata.annotations["kubernetes.io/limit-ranger"] ?? ""
    let limits: [Quantity?] = pod.spec.containers.map { $0.resources.limits[name] }
    // 50 cores or 100 GiB suggests a mistaken unit.
    let isImplausiblyLarge: Bool =
      (name == "cpu" && requested >= 50_000) || (name == "memory" && requested >= 100 << 30)
    var fix = Text("Lower the request, or add capacity", "调低 requests，或增加容量")
    if total == 0 {
      fix = Text("Remove the request, or install its device plugin", "删除该请求，或安装对应的设备插件")
    } else if isImplausiblyLarge {
      fix = Text("Check the unit: 1 cpu is 1000m, 1Gi is 1024Mi", "请检查单位：1 核是 1000m，1Gi 是 1024Mi")
    } else if defaults.contains(name + " request") || defaults.contains(name + ", memory request") {
      fix = Text("Set a request below this default of a LimitRange", "该值是 LimitRange 的默认值，请设置更小的请求")
    } else if limits.contains(pod.requests[name]) {
      fix = Text("Set a lower request; by default it equals the limit", "设置更小的请求；请求值默认等于 limits")
    }
    let request = pod.requests[name]?.text ?? ""
    let used = text(total -| free)
    let reason = Reason(
      .init(pod), .exceeded(.resource(name), needed: request, limit: text(total)),
      Text(
        "\(pod.title) requests \(name): \(request), but node \(node) has \(text(total)) allocatable\(largestPod.map { ", of which pods already request \(used), led by \($0.pod.name) with \(text(size($0)))" } ?? "")",
        "\(pod.title) 请求 \(name): \(request)，但节点 \(node) 的可分配量是 \(text(total))\(largestPod.map { "，其中 \(used) 已被请求，最多的是 \($0.pod.name)（\(text(size($0)))）" } ?? "")"
      ), fix: fix,
      evidence: [
        .kubectl(
          "get pod \(pod.name) -o jsonpath='{.spec..requests}'", in: pod.namespace,
          shows: pod.spec.containers.lazy.compactMap { $0.resources.requests[name] }.max().map {
            quoted(name) + ":" + quoted($0.text)
          } ?? ""),
        largestPod == nil
          ? info.node.status.allocatable[name].map { .line(name, $0.text, of: info.node) }
            ?? Evidence.yaml(info.node, shows: "").lacking(name + ":")
          : .describe(info.node, shows: "Allocated resources:"),
      ])
    guard let largestPod, free +| size(largestPod) >= requested else { return reason }
    return reason.held(by: largestPod.pod, against: pod)
  }

  private var portReason: Reason? {
    let ports: [HostPort] = cycle.demand.hostPorts
    func port(_ placed: NodeRecord.Placed) -> Int32? {
      placed.demand.content.hostPorts.first { ports.contains(where: $0.conflicts) }?.port
    }
    guard let holder = info.pods.first(where: { port($0) != nil }), let port = port(holder)
    else { return nil }
    return Reason(
      .init(pod), .taken(.port(Int(port)), by: Setting(holder.pod)),
      Text(
        "\(pod.title) needs host port \(port), but \(holder.pod.title) holds it on \(node)",
        "\(pod.title) 需要宿主机端口 \(port)，但 \(node) 上的 \(holder.pod.title) 已占用该端口"),
      fix: Text(
        "Use a Service instead of \(pod.spec.hostNetwork ? "hostNetwork" : "hostPort"), or run one such pod per node",
        "改用 Service，或每个节点只运行一个这样的 Pod"),
      evidence: [
        .yaml(pod, shows: "hostPort: \(port)"), .yaml(holder.pod, shows: "hostPort: \(port)"),
      ]
    ).held(by: holder.pod, against: pod)
  }

  private func missingTopologyLabel(_ key: String) -> Reason? {
    (try? Selector(parsing: key)).flatMap { unmet($0, "topologyKey") }
  }

  private var spreadReason: Reason? {
    guard let (rule, count, minimum) = cycle.spread?.violation(info) else { return nil }
    guard let value = labels[rule.topologyKey] else {
      return missingTopologyLabel(rule.topologyKey)
    }
    return Reason(
      .init(pod), .applies(.field("spec.topologySpreadConstraints")),
      Text(
        "\(pod.title) would exceed maxSkew \(rule.maxSkew): \(rule.topologyKey)=\(value) has \(count) of the matching pods, and the minimum is \(minimum), counting nodes that it cannot use",
        "\(pod.title) 会超出 maxSkew \(rule.maxSkew)：\(rule.topologyKey)=\(value) 已有 \(count) 个匹配的 Pod，而最小值是 \(minimum)（不可用的节点也计算在内）"
      ),
      fix: Text(
        "Use whenUnsatisfiable: ScheduleAnyway, or \(rule.minDomains > 1 ? "lower minDomains" : "nodeTaintsPolicy: Honor to leave out tainted nodes")",
        "改用 ScheduleAnyway，或\(rule.minDomains > 1 ? "调低 minDomains" : "用 nodeTaintsPolicy: Honor 排除有污点的节点")"
      ),
      evidence: [
        .yaml(pod, shows: "maxSkew: \(rule.maxSkew)"),
        .kubectl("get pods -o wide", in: pod.namespace),
      ])
  }

  private var affinity: Reason? {
    let terms: [AffinityTerm] = cycle.demand.requiredAffinity
    if let key = terms.first?.topologyKey, labels[key] == nil { return missingTopologyLabel(key) }
    let pods: [Object<Pod>] = snapshot.nodes.flatMap { $0.pods.map(\.pod) }
    let wanted: Selector = terms.reduce(.everything) { $0.adding($1.matcher) }
    let match: Object<Pod>? = pods.first { wanted.matches($0.metadata.labels) }
    let closest: String? = Mismatch.labels(wanted, among: pods)?.mismatch.found
    return Reason(
      .init(pod),
      .mismatch(.selector("spec.affinity.podAffinity"), wanted: wanted.text, found: closest),
      Text(
        "The podAffinity of \(pod.title) requires a pod with \(wanted.text) nearby, but \(match.map { "\($0.name) is in namespace \($0.namespace) on \($0.spec.nodeName)" } ?? "none is scheduled" + (closest.map { "; the nearest has " + $0 } ?? ""))",
        "\(pod.title) 的 podAffinity 要求附近有带 \(wanted.text) 的 Pod，但\(match.map { " \($0.name) 位于命名空间 \($0.namespace)、节点 \($0.spec.nodeName)" } ?? "没有这样的 Pod" + (closest.map { "；最接近的是 " + $0 } ?? ""))"
      ),
      fix: Text(
        "Correct the rule's labelSelector or namespaces, or make it preferred",
        "改正规则的 labelSelector 或 namespaces，或改为 preferred"),
      evidence: [
        .yaml(pod, shows: "podAffinity:"),
        Evidence("kubectl get pods -A --show-labels", shows: match?.name ?? closest ?? ""),
      ])
  }

  private var antiAffinity: Reason? {
    for (host, other) in snapshot.nodes.flatMap({ info in info.pods.map { (info.node, $0) } }) {
      let podTerms = cycle.demand.requiredAntiAffinity.map { ($0, pod, other.pod) }
      let otherTerms = other.demand.content.requiredAntiAffinity.map { ($0, other.pod, pod) }
      for (term, owner, target) in podTerms + otherTerms {
        guard let value = labels[term.topologyKey], host.metadata.labels[term.topologyKey] == value,
          term.matches(target.metadata, snapshot.companions.labels(ofNamespace: target.namespace))
        else { continue }
        let location: String = value == node ? node : "\(term.topologyKey)=\(value)"
        return Reason(
          .init(pod), .applies(.field("spec.affinity.podAntiAffinity")),
          Text(
            "The required podAntiAffinity of \(owner.title) keeps it apart from pods with \(term.matcher.text), and \(other.pod.name) already runs \(value == node ? "on" : "in") \(location)",
            "\(owner.title) 的强制 podAntiAffinity 要求它与带 \(term.matcher.text) 的 Pod 分开，而 \(other.pod.name) 已在 \(location) 运行"
          ),
          fix: Text(
            "Run fewer such pods, add nodes, or make the rule preferred",
            "减少这类 Pod、增加节点，或把规则改为 preferred"),
          evidence: [
            .yaml(owner, shows: "podAntiAffinity:"),
            .kubectl(
              "get pods -o wide --show-labels", in: other.pod.namespace, shows: other.pod.name),
          ]
        ).held(by: other.pod, against: pod).owned(by: .init(owner))
      }
    }
    return nil
  }
}
