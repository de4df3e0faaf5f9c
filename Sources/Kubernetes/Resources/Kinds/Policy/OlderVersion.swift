import Tree

/// Objects in older versions of the API that are still served: they are kept as the newest one has them.
public enum OlderVersion {
  /// Versions beside those of the kinds themselves.
  public static let served = ["autoscaling/v1"]

  /// The same object in the newest version; itself where it is of that already.
  public static func converted(_ tree: Value) -> Value {
    guard case .object(var members) = tree, members["apiVersion"]?.string == "autoscaling/v1",
      members["kind"]?.string == "HorizontalPodAutoscaler"
    else { return tree }
    members["apiVersion"] = "autoscaling/v2"
    if case .object(var spec)? = members["spec"] {
      if let share = spec["targetCPUUtilizationPercentage"] {
        spec["metrics"] = [
          [
            "type": "Resource",
            "resource": [
              "name": "cpu", "target": ["type": "Utilization", "averageUtilization": share],
            ],
          ]
        ]
        spec["targetCPUUtilizationPercentage"] = nil
      }
      members["spec"] = .object(spec)
    }
    return .object(members)
  }

  /// The structure that `explain` shows for an older version; nil if the kind has no such version.
  public static func structure(_ version: String, of kind: String) -> Structure? {
    kind == "HorizontalPodAutoscaler" && served.contains(version) ? autoscaler : nil
  }

  private static let autoscaler = Structure(
    "HorizontalPodAutoscaler",
    Text(
      "Automatically scales a workload's replicas based on CPU utilization.",
      "根据 CPU 利用率自动调整工作负载的副本数。"),
    [
      FieldShape(
        "spec",
        .inline(
          "HorizontalPodAutoscalerSpec",
          [
            FieldShape(
              "maxReplicas", .int32,
              Text(
                "The maximum number of replicas. It cannot be less than minReplicas.",
                "最大副本数，不能小于 minReplicas。")),
            FieldShape(
              "minReplicas", .int32,
              Text("The minimum number of replicas. Defaults to 1.", "最小副本数。默认为 1。")),
            FieldShape(
              "scaleTargetRef", .known("CrossVersionObjectReference"),
              Text(
                "The workload to scale. It must have a scale subresource.",
                "要扩缩容的工作负载，必须支持 scale 子资源。")),
            FieldShape(
              "targetCPUUtilizationPercentage", .int32,
              Text(
                "The target average CPU utilization, as a percentage of the pods' requests. Defaults to 80.",
                "目标平均 CPU 利用率，即占 Pod 请求量的百分比。默认为 80。")),
          ]), Text("The desired state.", "期望状态。")),
      FieldShape(
        "status",
        .inline(
          "HorizontalPodAutoscalerStatus",
          [
            FieldShape("currentCPUUtilizationPercentage", .int32),
            FieldShape("currentReplicas", .int32), FieldShape("desiredReplicas", .int32),
            FieldShape("lastScaleTime", .time), FieldShape("observedGeneration", .int64),
          ]),
        Text(
          "The most recently observed state. Set by the system; read-only.", "最近观测到的实际状态。由系统填写，只读。")
      ),
    ])
}
