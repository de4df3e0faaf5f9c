import Resources

/// Rejects nodes with taints that the pod does not tolerate, and prefers nodes with fewer
/// untolerated PreferNoSchedule taints (pkg/scheduler/framework/plugins/tainttoleration).
enum TaintToleration {
  static let name = "TaintToleration"
  static let weight: Int64 = 3

  static func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
    guard let taint = untolerated(info.node, demand.tolerations) else { return nil }
    return Rejection(
      name, .unresolvable, "node(s) had untolerated taint {\(taint.key): \(taint.value)}")
  }

  /// The first NoSchedule or NoExecute taint that is not tolerated.
  static func untolerated(_ node: Object<Node>, _ tolerations: [Toleration]) -> Taint? {
    node.body.spec.taints.first { taint in
      taint.effect != "PreferNoSchedule" && !tolerations.contains { $0.tolerates(taint) }
    }
  }

  /// The number of PreferNoSchedule taints that the pod does not tolerate.
  static func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
    var count: Int64 = 0
    for taint in info.node.body.spec.taints where taint.effect == "PreferNoSchedule" {
      let isTolerated = demand.tolerations.contains { toleration in
        (toleration.effect.isEmpty || toleration.effect == "PreferNoSchedule")
          && toleration.tolerates(taint)
      }
      if !isTolerated { count += 1 }
    }
    return count
  }
}
