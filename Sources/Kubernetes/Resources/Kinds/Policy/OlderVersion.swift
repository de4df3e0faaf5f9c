import Messages
import Simulation
import Tree

/// Converts between a stored API version and an older one that is still served. The only such case
/// is HorizontalPodAutoscaler, which is stored as `autoscaling/v2` and also served as
/// `autoscaling/v1`.
public enum OlderVersion {
  /// The older API versions that are served.
  public static let served: [String] = [resource.apiVersion]

  public static let resource = Resource(
    "autoscaling", "v1", "HorizontalPodAutoscaler", plural: "horizontalpodautoscalers",
    short: ["hpa"], categories: ["all"], status: true)
  /// The v1 field that corresponds to the CPU metric in v2.
  public static let cpuTargetField: String = "targetCPUUtilizationPercentage"

  public static func isOlder(_ tree: Value) -> Bool {
    structure(tree["apiVersion"]?.string ?? "", of: tree["kind"]?.string ?? "") != nil
  }

  /// The same object in the newest version. What the older version cannot express comes from `stored`.
  public static func converted(_ tree: Value, keeping stored: Value? = nil) -> Value {
    guard isOlder(tree) else { return tree }
    var result: Value = tree
    result["apiVersion"] = "autoscaling/v2"
    result["status"] = stored?["status"]
    guard var spec = tree["spec"], spec.object != nil else { return result }
    var metrics: [Value] = (stored?["spec"]?["metrics"]?.array ?? []).filter {
      cpu($0, "target") == nil
    }
    if let percent = spec[cpuTargetField], !percent.isNull {
      let target: Value = ["type": "Utilization", "averageUtilization": percent]
      metrics.append(["type": "Resource", "resource": ["name": "cpu", "target": target]])
    }
    spec[cpuTargetField] = nil
    spec["metrics"] = metrics.isEmpty ? nil : .array(metrics)
    spec["behavior"] = stored?["spec"]?["behavior"]
    result["spec"] = spec
    return result
  }

  /// The CPU utilization in a metric's `target` or `current` part.
  private static func cpu(_ metric: Value, _ part: String) -> Value? {
    metric["resource"]?["name"] == "cpu" ? metric[["resource", part, "averageUtilization"]] : nil
  }

  /// A stored object as a client of `version` sees it.
  public static func view(of record: any Record, in version: String) -> any Record {
    structure(version, of: record.resource.kind) == nil ? record : View(record)
  }

  private final class View: Record {
    private let stored: any Record
    init(_ stored: any Record) { self.stored = stored }

    var resource: Resource { stored.resource }
    var metadata: Metadata { stored.metadata }
    func replacingMetadata(_ new: Metadata) -> any Record { View(stored.replacingMetadata(new)) }
    func cells(_ now: Instant) -> [String] { stored.cells(now) }
    func field(_ path: String) -> String? { stored.field(path) }

    var tree: Value {
      let newer: Value = stored.tree
      var tree: Value = Shape.structure { autoscaler }.pruned(newer, minor: .max)
      tree["apiVersion"] = "autoscaling/v1"
      tree["kind"] = newer["kind"]
      tree["metadata"] = newer["metadata"]
      let targets = newer["spec"]?["metrics"]?.array?.compactMap { cpu($0, "target") }
      let current = newer["status"]?["currentMetrics"]?.array?.compactMap { cpu($0, "current") }
      tree.set("spec", cpuTargetField, to: targets?.first)
      tree.set("status", "currentCPUUtilizationPercentage", to: current?.first)
      tree.set("status", "currentReplicas", to: newer["status"]?["currentReplicas"] ?? 0)
      return tree
    }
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
