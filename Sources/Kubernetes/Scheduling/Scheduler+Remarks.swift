import ClusterAPI
import Messages
import Resources

// Remarks for `why` about placements that look wrong because the scheduler never revisits a bound
// pod.
extension Scheduler {
  /// Explains why a pod stays on a node that the scheduler would now reject; nil if there is no
  /// such mismatch.
  package func remark(about pod: Object<Pod>) -> Reason? {
    guard pod.metadata.controller?.kind != "Node",
      let node = snapshot.info(of: pod.spec.nodeName)?.node
    else { return nil }
    let needs = RequiredNodeAffinity(pod.spec)
    let setting: Setting
    let text: Text
    let evidence: Evidence
    if !needs.isEmpty, !needs.match(node) {
      let (field, wanted): (String, String) = needs.unmet(by: node)
      setting = .selector(field)
      text = Text("no longer matches its \(field) \(wanted)", "已不满足其 \(field) \(wanted)")
      evidence = Evidence("kubectl get node \(node.name) --show-labels")
    } else if let taint = TaintToleration.untolerated(node, pod.spec.tolerations),
      taint.effect == "NoSchedule",
      node.spec.unschedulable || !taint.key.hasPrefix("node.kubernetes.io/")
    {
      setting = Setting(node)
      text =
        node.spec.unschedulable
        ? Text("is cordoned", "已被 cordon")
        : Text("has the taint " + taint.text, "有污点 " + taint.text)
      evidence = .describe(node, shows: taint.text)
    } else {
      return nil
    }
    return Reason(
      .init(pod), .applies(setting),
      Text(
        "\(pod.title) stays on \(node.name) although the node \(text.english); that counts only when the scheduler places a pod",
        "虽然 \(node.name) \(text.chinese)，\(pod.title) 仍留在该节点上；这项条件只在调度器放置 Pod 时检查"),
      severity: .remark, evidence: [evidence])
  }

  /// The nodes that have none of a workload's pods, although one would fit.
  package func unusedNodes(for pods: [Object<Pod>]) -> [String] {
    let used = Set<String>(pods.map(\.spec.nodeName))
    guard let pod = pods.last, used.count < min(pods.count, snapshot.nodeCount) else { return [] }
    let cycle = Cycle(pod, PodDemand(pod), snapshot)
    return snapshot.nodes.filter {
      !used.contains($0.node.name) && Objection.all(cycle, $0, snapshot).isEmpty
    }.map(\.node.name)
  }
}
