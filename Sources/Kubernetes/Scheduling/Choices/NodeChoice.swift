import ClusterAPI
import Messages
import Resources
import Tree

/// The facts that decided a pod's node, from which `why` builds its explanation on demand. They
/// must stay small, because the journal keeps them for every pod.
struct NodeChoice: Sendable {
  private struct Scored: Sendable {
    let node: Object<Node>
    let total: Int64
    /// The node's requested CPU and memory in percent of allocatable, as scoring counts them.
    let cpu: Int64
    let memory: Int64

    init(_ info: NodeRecord, total: Int64) {
      node = info.node
      self.total = total
      cpu = info.scoredCPU / max(1, info.allocatable.cpu / 100)
      memory = info.scoredMemory / max(1, info.allocatable.memory / 100)
    }
  }

  private static let maxDetailedRejections: Int = 4

  private let pod: Object<Pod>
  private let demand: PodDemand
  private let winner: Scored
  /// The best node with a lower score, and the plugin that gave the winner its largest lead over
  /// it.
  private var rival: (scored: Scored, plugin: String?)?
  /// The node names, by slot.
  private let names: [String]
  private let scores: [(slot: Int32, total: Int32)]
  private let rejected: [(node: Object<Node>, rejection: Rejection)]
  /// The slots of the rejected nodes beyond `maxDetailedRejections`.
  private let otherRejected: [Int32]
  /// A feasible node whose taint the pod tolerates, preferring the winner.
  private var tolerated: Object<Node>?

  init?(_ slot: Int, _ placement: Placement, _ verdict: Verdict) {
    guard let index = placement.feasible.firstIndex(of: Int32(slot)) else { return nil }
    let totals: [Int64] = placement.totals
    pod = placement.pod
    demand = placement.cycle.sharedDemand
    winner = Scored(placement.snapshot[slot], total: totals[index])
    names = placement.snapshot.names
    scores = zip(placement.feasible, totals).map { ($0, Int32(clamping: $1)) }
    rejected = placement.rejected.prefix(Self.maxDetailedRejections).map {
      (placement.snapshot[Int($0.slot)].node, $0.rejection)
    }
    otherRejected = placement.rejected.dropFirst(Self.maxDetailedRejections).map(\.slot)
    // Ignore tolerations with a time limit, which admission adds to every pod.
    if demand.content.tolerations.contains(where: { $0.tolerationSeconds == nil }) {
      tolerated = ([Int32(slot)] + placement.feasible).lazy.map { placement.snapshot[Int($0)].node }
        .first { $0.spec.taints.contains { $0.effect != "PreferNoSchedule" } }
    }
    if let next = totals.indices.lazy.filter({ totals[$0] < totals[index] }).max(by: {
      totals[$0] < totals[$1]
    }) {
      rival = (
        Scored(placement.snapshot[Int(placement.feasible[next])], total: totals[next]),
        verdict.decidingPlugin(for: index, over: next)
      )
    }
  }

  var choice: Choice {
    let name: String = winner.node.name
    // Highest score first. Among equal scores the winner comes first, and the rest by name.
    let ranked: [(name: String, total: Int32)] = scores.map {
      (name: names[Int($0.slot)], total: $0.total)
    }
    .sorted {
      ($1.total, $0.name == name ? "" : $0.name) < ($0.total, $1.name == name ? "" : $1.name)
    }
    var candidates: [Choice.Candidate] = ranked.map {
      .init($0.name, ranked.count == 1 ? nil : Text("score \($0.total)", "\($0.total) 分"))
    }
    candidates += rejected.map { .init($0.node.name, objection($0.rejection, to: $0.node).text) }
    candidates += otherRejected.map { .init(names[Int($0)]) }
    var choice = Choice(
      .node, by: "kube-scheduler", for: pod.title, among: candidates, winner: name,
      basis(tiedNodes: ranked.filter { $0.total == ranked[0].total }.map(\.name)))
    choice.note = toleration
    return choice
  }

  private var toleration: Text? {
    guard let node = tolerated,
      let taint = node.spec.taints.first(where: { $0.effect != "PreferNoSchedule" })?.text
    else { return nil }
    if node.name == winner.node.name {
      return Text(
        "The pod has a toleration for the taint \(taint) of \(node.name)",
        "Pod 容忍 \(node.name) 的污点 \(taint)")
    }
    return Text(
      "The toleration for \(taint) allows \(node.name) but does not attract the pod; a nodeSelector or nodeAffinity does",
      "容忍 \(taint) 只是允许 Pod 调度到 \(node.name)；要指定节点，需用 nodeSelector 或 nodeAffinity")
  }

  /// Explains what decided the choice. `tiedNodes` are the nodes with the highest score.
  private func basis(tiedNodes: [String]) -> Choice.Basis {
    if let rival {
      let (setting, clause): (Setting, Text) = advantage(over: rival.scored, by: rival.plugin)
      guard tiedNodes.count > 1 else { return .rule(setting, clause) }
      let name: String = rival.scored.node.name
      return .tie(
        tiedNodes,
        Text(
          "the choice was random. It beat \(name) because \(clause.english)",
          "结果是随机的。它胜过 \(name) 的原因是：\(clause.chinese)"))
    }
    if tiedNodes.count > 1 { return .tie(tiedNodes) }
    if pod.status.nominatedNodeName == winner.node.name {
      return .rule(
        .field("status.nominatedNodeName"),
        Text("preemption had made room for the pod there", "抢占已在该节点上为 Pod 腾出了空间"))
    }
    if demand.content.requiredNodeAffinity.names?.count == 1 {
      let owner: String = demand.content.ownerName
      return .rule(
        .selector("nodeAffinity"),
        demand.content.ownerKind == "DaemonSet"
          ? Text(
            "DaemonSet \(owner) created the pod for that node",
            "该 Pod 是 DaemonSet \(owner) 专为该节点创建的")
          : Text("the pod's nodeAffinity names that node", "Pod 的 nodeAffinity 指定了该节点"))
    }
    // Prefer a rejection other than a taint, because a control plane node's taint says little about
    // this pod.
    guard
      let other = rejected.first(where: { $0.rejection.plugin != TaintToleration.name })
        ?? rejected.last
    else { return .onlyCandidate }
    let (setting, text): (Setting, Text) = objection(other.rejection, to: other.node)
    return .rule(
      setting,
      Text(
        "no other node passed the filters: \(other.node.name) \(text.english)",
        "其他节点都没有通过过滤：\(other.node.name) \(text.chinese)"))
  }

  /// Describes a filter's rejection, as a phrase that follows the node's name.
  private func objection(_ rejection: Rejection, to node: Object<Node>) -> (
    setting: Setting, text: Text
  ) {
    switch rejection.plugin {
    case NodeUnschedulable.name:
      return (.field("spec.unschedulable"), Text("was cordoned", "已被 cordon"))
    case TaintToleration.name:
      let taint: String = TaintToleration.untolerated(node, demand.content.tolerations)?.text ?? ""
      return (.field("spec.tolerations"), Text("had the taint " + taint, "有污点 " + taint))
    case NodeAffinity.name:
      let (field, wanted): (String, String) = demand.content.requiredNodeAffinity.unmet(by: node)
      return (
        .selector(field), Text("did not match the \(field) \(wanted)", "不满足 \(field) \(wanted)")
      )
    case NodePorts.name: return (.field("hostPort"), Text("had the host port in use", "宿主机端口已被占用"))
    case NodeResourcesFit.name:
      guard let name = rejection.insufficientResources.first else {
        return (.resource("pods"), Text("had too many pods", "Pod 数已满"))
      }
      let request: String = name + ": " + (pod.requests[name]?.text ?? "")
      return (.resource(name), Text("had no room for " + request, "容纳不下 " + request))
    case PodTopologySpread.name:
      return (
        .field("spec.topologySpreadConstraints"),
        Text("violated the topologySpreadConstraints", "不满足 topologySpreadConstraints")
      )
    case InterPodAffinity.name:
      // Evicting a pod can resolve an anti-affinity, but not an affinity.
      let isAffinity: Bool = rejection.code == .unresolvable
      let field: String = isAffinity ? "podAffinity" : "podAntiAffinity"
      let terms: [AffinityTerm] =
        isAffinity ? demand.content.requiredAffinity : demand.content.requiredAntiAffinity
      let rule: String = field + (terms.count == 1 ? " " + terms[0].matcher.text : "")
      return (.selector(field), Text("violated the required " + rule, "不满足强制的 " + rule))
    default:
      let claims: String = demand.content.claims.joined(separator: ", ")
      return (
        .field("spec.volumes"),
        Text("could not use the volume of claim " + claims, "无法使用 PVC \(claims) 的卷")
      )
    }
  }

  /// Explains why a plugin scored the winner above `rival`, and names the setting responsible.
  private func advantage(over rival: Scored, by plugin: String?) -> (Setting, Text) {
    let rivalName: String = rival.node.name
    switch plugin {
    case NodeAffinity.name:
      let best: NodePreference? = demand.content.preferredNodes.filter {
        $0.term.matches(winner.node) && !$0.term.matches(rival.node)
      }.max { $0.weight < $1.weight }
      let term: String = best?.term.labels.text ?? ""
      return (
        .selector("nodeAffinity"),
        Text(
          "it matched the pod's preferred nodeAffinity \(term), with weight \(best?.weight ?? 0)",
          "该节点满足 Pod 首选的 nodeAffinity \(term)，权重为 \(best?.weight ?? 0)")
      )
    case TaintToleration.name:
      let taint: String =
        rival.node.spec.taints.first { taint in
          !demand.content.tolerations.contains { $0.tolerates(taint) }
        }?.text ?? ""
      return (
        .field("spec.tolerations"),
        Text("\(rivalName) had the taint \(taint)", "\(rivalName) 有污点 \(taint)")
      )
    case PodTopologySpread.name:
      let keys: String = demand.content.preferredSpread.map(\.topologyKey).joined(separator: ", ")
      let zone: String = PodTopologySpread.DefaultConstraints.zoneLabel
      let location: Text =
        winner.node.metadata.labels[zone] == rival.node.metadata.labels[zone]
        ? Text("it", "该节点") : Text("it or its zone", "该节点或其可用区")
      return (
        .field("spec.topologySpreadConstraints"),
        keys.isEmpty
          ? Text(
            "replicas are spread by default, and \(location.english) had fewer of them than \(rivalName)",
            "调度器默认会打散副本，而\(location.chinese)上的副本比 \(rivalName) 少")
          : Text(
            "it spread the pods more evenly over \(keys), as topologySpreadConstraints asks",
            "按 topologySpreadConstraints，选该节点能让 Pod 在 \(keys) 上分布得更均匀")
      )
    case InterPodAffinity.name:
      let terms: String =
        (demand.content.preferredAffinity.map { "podAffinity " + $0.matcher.text }
        + demand.content.preferredAntiAffinity.map { "podAntiAffinity " + $0.matcher.text }).joined(
          separator: ", ")
      return (
        .field("spec.affinity"),
        terms.isEmpty
          ? Text(
            "the affinity rules of running pods favored it over \(rivalName)",
            "按现有 Pod 的亲和性规则，该节点比 \(rivalName) 更合适")
          : Text(
            "it suited the preferred \(terms) better than \(rivalName)",
            "该节点比 \(rivalName) 更符合首选的 \(terms)"
          )
      )
    case ImageLocality.name:
      return (
        .field("image"),
        Text(
          "it already had more of the pod's images than \(rivalName)", "该节点上已有的所需镜像比 \(rivalName) 多"
        )
      )
    case BalancedAllocation.name:
      return (
        .field("resources.requests"),
        Text(
          "the pod left its CPU and memory requests better balanced than on \(rivalName)",
          "放入 Pod 后，该节点的 CPU 和内存请求比 \(rivalName) 更均衡")
      )
    default:
      let lead: Text =
        (demand.content.profile?.strategy?.kind ?? .leastAllocated) == .leastAllocated
        ? Text("it had more room left", "该节点的剩余空间更多")
        : Text(
          "the scheduler's scoringStrategy favored its allocation",
          "调度器的 scoringStrategy 更看好该节点的分配率")
      return (
        .field("resources.requests"),
        Text(
          "\(lead.english): the score counted \(winner.cpu)% of its CPU and \(winner.memory)% of its memory as requested, against \(rival.cpu)% and \(rival.memory)% on \(rivalName)",
          "\(lead.chinese)：打分时按已请求 \(winner.cpu)% 的 CPU 和 \(winner.memory)% 的内存计算，而 \(rivalName) 是 \(rival.cpu)% 和 \(rival.memory)%"
        )
      )
    }
  }
}

extension RequiredNodeAffinity {
  /// The pod field that rejects a node, and its selector as text.
  func unmet(by node: Object<Node>) -> (field: String, wanted: String) {
    selector.matches(node.metadata.labels)
      ? ("nodeAffinity", (terms ?? []).map(\.labels.text).joined(separator: " | "))
      : ("nodeSelector", selector.text)
  }
}
