import ClusterAPI
import Messages
import Resources
import Simulation

extension AutoscalerController {
  /// Explains why an autoscaler scales its target to `size`.
  ///
  /// - Parameter wanted: the metrics' recommendation; nil if the target was outside the replica
  ///   bounds.
  static func explanation(
    _ scaler: Object<HorizontalPodAutoscaler>, _ status: AutoscalerStatus, size: Int32,
    wanted: Int32?, _ now: Instant
  ) -> Text {
    let bound: String =
      (size == scaler.spec.maxReplicas ? "maxReplicas" : "minReplicas") + ": \(size)"
    guard let wanted else {
      return Text(
        "\(scaler.title) has \(bound), which overrides kubectl scale and apply.",
        "\(scaler.title) 设置了 \(bound)，会覆盖 kubectl scale 和 apply 的设置。")
    }
    var body: HorizontalPodAutoscaler = scaler.body
    body.status = status
    let targetsColumn: String = Object(scaler.metadata, body).cells(now).dropFirst(2).first ?? ""
    var limitClause: Text = .none
    if size == min(max(wanted, scaler.spec.minReplicas ?? 1), scaler.spec.maxReplicas) {
      if size != wanted { limitClause = Text(", but the HPA has " + bound, "，但 HPA 设置了 " + bound) }
    } else if status.conditions.contains(where: {
      ["ScaleUpLimit", "ScaleDownLimit"].contains($0.reason)
    }), (size > status.currentReplicas) == (wanted > size) {
      limitClause = Text(", but the scaling policy limits each step", "，但扩缩策略限制了每一步的幅度")
    } else {
      let rank: Text = size > wanted ? Text("highest", "最高") : Text("lowest", "最低")
      limitClause = Text(
        ", but the HPA applies its \(rank.english) recommendation in the stabilization window",
        "，但 HPA 会采用稳定窗口内\(rank.chinese)的建议值")
    }
    let isRelative: Bool = scaler.spec.metrics.contains {
      ($0.resource["target"] ?? $0.containerResource["target"])?["averageUtilization"] != nil
    }
    let percentageNote: Text =
      isRelative
      ? Text(
        " Percentages are of the pods' requests, not their limits.",
        "百分比以 Pod 的 requests 为基准，而不是 limits。") : .none
    let stabilizationNote: Text =
      size < status.currentReplicas
      ? Text(" A scale-down first waits out the stabilization window.", "缩容要先等稳定窗口结束。") : .none
    return Text(
      "Usage against the target (\(targetsColumn)) calls for \(wanted == 1 ? "1 replica" : "\(wanted) replicas")\(limitClause.english).\(stabilizationNote.english)\(percentageNote.english)",
      "按当前用量与目标值（\(targetsColumn)）需要 \(wanted) 个副本\(limitClause.chinese)。\(stabilizationNote.chinese)\(percentageNote.chinese)"
    )
  }
}
