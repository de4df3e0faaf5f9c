import ClusterAPI
import Messages
import Resources

extension Scheduler {
  /// Explains why a pod has no node, with each filter's rejection of the node that comes closest to
  /// fitting.
  ///
  /// The filters are run again on the current snapshot, without changing the scheduler's state. The
  /// explanation therefore reflects the cluster now, not at the pod's last attempt.
  package func reasons(for pod: Object<Pod>) -> [Reason] {
    let gate = pod.spec.schedulingGates.first?.name
    let name = pod.spec.schedulerName
    if gate != nil || !hasProfile(name) {
      let field: String = gate != nil ? "schedulingGates" : "schedulerName"
      let reason = Reason(
        .init(pod),
        gate == nil
          ? .missing(.program(name), namedBy: .field("spec.schedulerName"))
          : .applies(.field("spec.schedulingGates")),
        Text(
          "No running scheduler takes \(pod.title), which has \(field): \(gate ?? name)",
          "\(pod.title) 设置了 \(field): \(gate ?? name)，因此没有调度器处理该 Pod"),
        fix: Text("Remove \(field)", "删除 \(field)"),
        evidence: [.yaml(pod, shows: gate ?? "schedulerName: " + name)])
      return [reason]
    }
    guard let entry = queue[pod.key], pod.status.nominatedNodeName.isEmpty else { return [] }
    let cycle = Cycle(pod, entry.demand, snapshot)
    let nodes: [[Objection]] = snapshot.nodes
      .filter { cycle.onlyNodes?.names.contains($0.node.name) ?? true }
      .map { Objection.all(cycle, $0, snapshot) }
    let nearest: [Objection] = nodes.min { Objection.distance($0) < Objection.distance($1) } ?? []
    let list: [Text] = nodes.compactMap(\.first).prefix(3).map(\.summary)
    let claims = cycle.demand.claims.map { ObjectKey(pod.namespace, $0) }
      .map { Reason.Subject.object(kind: Catalog.claims, $0) }
    var text = Text("\(pod.title) has no node yet", "\(pod.title) 还没有节点")
    if nearest.isEmpty || cycle.preFilterRejection != nil {
      if snapshot.nodeCount == 0 { text = Text("The cluster has no nodes", "集群中没有节点") }
      let severity: Reason.Severity = snapshot.nodeCount == 0 ? .fault : .waiting
      return [
        Reason(
          .init(pod),
          snapshot.nodeCount == 0 ? .missing(.object(kind: "Node", name: "")) : .symptom, text,
          severity: severity
        ).blocked(by: claims)
      ]
    }
    text = Text(
      "\(pod.title) fits on no node: " + list.map(\.english).joined(separator: ", "),
      "没有节点适合 \(pod.title)：" + list.map(\.chinese).joined(separator: "、"))
    let reported: [String] = verdicts[pod.key]?.rejections.flatMap(\.rejection.reasons) ?? []
    return nearest.sorted { $0.weight > $1.weight }.map {
      let event: String = $0.rejection.reasons.first(where: reported.contains) ?? "FailedScheduling"
      let symptom = Reason(.init(pod), .symptom, text, evidence: [.describe(pod, shows: event)])
      return $0.reason.map(symptom.because) ?? symptom.blocked(by: claims)
    }
  }
}
