import Messages
import Simulation
import Tree

/// Scales a workload's replicas based on metrics.
public struct HorizontalPodAutoscaler: SpecStatusKind {
  public var spec = AutoscalerSpec()
  public var status = AutoscalerStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "autoscaling", "v2", "HorizontalPodAutoscaler", plural: "horizontalpodautoscalers",
    short: ["hpa"], categories: ["all"], status: true)

  public static let schema = Schema<HorizontalPodAutoscaler>(
    "HorizontalPodAutoscaler",
    Text("Automatically scales a workload's replicas based on metrics.", "根据指标自动调整工作负载的副本数。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let columns: [Column<HorizontalPodAutoscaler>] = [
    .name,
    Column("Reference") { scaler, _ in
      scaler.spec.scaleTargetRef.kind + "/" + scaler.spec.scaleTargetRef.name
    },
    Column("Targets") { scaler, _ in scaler.body.targetsText },
    Column("MinPods") { scaler, _ in scaler.spec.minReplicas.map { String($0) } ?? "<unset>" },
    Column("MaxPods") { scaler, _ in String(scaler.spec.maxReplicas) },
    Column("Replicas") { scaler, _ in String(scaler.status.currentReplicas) },
    .age,
  ]

  /// The TARGETS column: at most two metrics, as `formatHPAMetrics` writes them.
  public var targetsText: String {
    guard !spec.metrics.isEmpty else { return "<none>" }
    let texts = spec.metrics.prefix(2).enumerated().map { index, metric in
      let current = index < status.currentMetrics.count ? status.currentMetrics[index] : nil
      return metric.text(current: current)
    }
    let list = texts.joined(separator: ", ")
    let more = spec.metrics.count - 2
    return more > 0 ? "\(list) + \(more) more..." : list
  }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.minReplicas == nil { spec.minReplicas = 1 }
    spec.behavior?.setDefaults()
    if spec.metrics.isEmpty {
      var metric = MetricSpec()
      metric.type = "Resource"
      metric.resource = [
        "name": "cpu", "target": ["type": "Utilization", "averageUtilization": 80],
      ]
      spec.metrics = [metric]
    }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if let minReplicas = spec.minReplicas, minReplicas < 1 {
      errors.invalid("spec.minReplicas", Int64(minReplicas), "must be greater than or equal to 1")
    }
    if spec.maxReplicas < 1 {
      errors.invalid("spec.maxReplicas", Int64(spec.maxReplicas), "must be greater than 0")
    }
    if let minReplicas = spec.minReplicas, spec.maxReplicas < minReplicas {
      errors.invalid(
        "spec.maxReplicas", Int64(spec.maxReplicas),
        "must be greater than or equal to `minReplicas`")
    }
    spec.behavior?.validate(at: "spec.behavior", &errors)
    if spec.scaleTargetRef.kind.isEmpty { errors.required("spec.scaleTargetRef.kind") }
    if spec.scaleTargetRef.name.isEmpty { errors.required("spec.scaleTargetRef.name") }
    for (index, metric) in spec.metrics.enumerated() {
      metric.validate(at: "spec.metrics[\(index)]", &errors)
    }
  }
}

/// The desired state of an autoscaler.
public struct AutoscalerSpec: Modeled {
  public var scaleTargetRef = ScaleTarget()
  public var minReplicas: Int32?
  public var maxReplicas: Int32 = 0
  public var metrics: [MetricSpec] = []
  public var behavior: ScalingBehavior?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AutoscalerSpec>("HorizontalPodAutoscalerSpec") {
    $0.field("scaleTargetRef", \.scaleTargetRef, always: true, required: true)
    $0.field("minReplicas", \.minReplicas, default: "1")
    $0.field("maxReplicas", \.maxReplicas, always: true, required: true)
    $0.field("metrics", \.metrics)
    $0.field("behavior", \.behavior)
  }
}

/// The workload that an autoscaler scales.
public struct ScaleTarget: Modeled {
  public var kind = ""
  public var name = ""
  public var apiVersion = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ScaleTarget>("CrossVersionObjectReference") {
    $0.field("kind", \.kind, always: true, required: true)
    $0.field("name", \.name, always: true, required: true)
    $0.field("apiVersion", \.apiVersion)
  }
}

/// A metric and its target value.
public struct MetricSpec: Modeled {
  public var type = ""
  public var object: Value = .null
  public var pods: Value = .null
  public var resource: Value = .null
  public var containerResource: Value = .null
  public var external: Value = .null
  public var rest = Fields()
  public init() {}
  public static let types = ["ContainerResource", "External", "Object", "Pods", "Resource"]
  public static let schema = Schema<MetricSpec>("MetricSpec") {
    $0.field("type", \.type, always: true, required: true)
    $0.field("object", \.object, as: .known("ObjectMetricSource"))
    $0.field("pods", \.pods, as: .known("PodsMetricSource"))
    $0.field("resource", \.resource, as: .known("ResourceMetricSource"))
    $0.field("containerResource", \.containerResource, as: .known("ContainerResourceMetricSource"))
    $0.field("external", \.external, as: .known("ExternalMetricSource"))
  }

  /// The current and target values for the TARGETS column, such as `cpu: 12%/80%`. A missing
  /// measurement is `<unknown>`.
  func text(current: Value?) -> String {
    switch type {
    case "Resource": return Self.text(resource, current?["resource"], resource["name"]?.string)
    case "ContainerResource":
      return Self.text(
        containerResource, current?["containerResource"], containerResource["name"]?.string)
    case "Pods":
      let target = pods["target"]?["averageValue"]?.string ?? ""
      return "\(current?["pods"]?["current"]?["averageValue"]?.string ?? "<unknown>")/\(target)"
    case "Object", "External":
      let source = type == "Object" ? object : external
      let now = current?[type.lowercased()]?["current"]
      if let average = source["target"]?["averageValue"]?.string {
        return "\(now?["averageValue"]?.string ?? "<unknown>")/\(average) (avg)"
      }
      return "\(now?["value"]?.string ?? "<unknown>")/\(source["target"]?["value"]?.string ?? "")"
    default: return "<unknown type>"
    }
  }

  private static func text(_ source: Value, _ current: Value?, _ name: String?) -> String {
    let now = current?["current"]
    if let average = source["target"]?["averageValue"]?.string {
      return "\(name ?? ""): \(now?["averageValue"]?.string ?? "<unknown>")/\(average)"
    }
    let measured = now?["averageUtilization"]?.int.map { "\($0)%" } ?? "<unknown>"
    let target = source["target"]?["averageUtilization"]?.int.map { "\($0)%" } ?? "<auto>"
    return "\(name ?? ""): \(measured)/\(target)"
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    let sources = [
      ("object", object), ("pods", pods), ("resource", resource),
      ("containerResource", containerResource), ("external", external),
    ].filter { !$0.1.isNull }
    if type.isEmpty {
      errors.required(path + ".type", "must specify a metric source type")
    } else if !Self.types.contains(type) {
      errors.unsupported(path + ".type", type, Self.types)
    } else {
      let name = type.prefix(1).lowercased() + type.dropFirst()
      let matching = sources.first { $0.0 == name }
      if matching == nil {
        errors.required(
          path + "." + name, "must populate information for the given metric source")
      }
      for (other, _) in sources where other != name {
        errors.forbidden(
          path + "." + other,
          "must populate the given metric source only")
      }
      if let matching { Self.validateTarget(matching.1, at: path + "." + name, &errors) }
    }
  }

  private static func validateTarget(
    _ source: Value, at path: String, _ errors: inout FieldErrors
  ) {
    guard let target = source["target"], let type = target["type"]?.string, !type.isEmpty else {
      return errors.required(path + ".target.type", "must specify a metric target type")
    }
    if !["Utilization", "Value", "AverageValue"].contains(type) {
      errors.invalid(
        path + ".target.type", string: type, "must be either Utilization, Value, or AverageValue")
    }
    if let utilization = target["averageUtilization"]?.int, utilization < 1 {
      errors.invalid(
        path + ".target.averageUtilization", utilization, "must be greater than 0")
    }
    guard path.hasSuffix(".resource") || path.hasSuffix(".containerResource") else { return }
    if target["averageUtilization"] == nil, target["averageValue"] == nil {
      errors.required(
        path + ".target.averageUtilization",
        "must set either a target raw value or a target utilization")
    } else if target["averageUtilization"] != nil, target["averageValue"] != nil {
      errors.forbidden(
        path + ".target.averageValue",
        "may not set both a target raw value and a target utilization")
    }
  }
}

/// The observed state of an autoscaler.
public struct AutoscalerStatus: Modeled {
  public var observedGeneration: Int64?
  public var lastScaleTime: Time?
  public var currentReplicas: Int32 = 0
  public var desiredReplicas: Int32 = 0
  public var currentMetrics: [Value] = []
  public var conditions: [AutoscalerCondition] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AutoscalerStatus>("HorizontalPodAutoscalerStatus") {
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("lastScaleTime", \.lastScaleTime)
    $0.field("currentReplicas", \.currentReplicas)
    $0.field("desiredReplicas", \.desiredReplicas, always: true)
    $0.field("currentMetrics", \.currentMetrics, as: .list(.known("MetricStatus")), always: true)
    $0.field("conditions", \.conditions, merging: .byKey(["type"]))
  }
}

/// A condition of an autoscaler, such as AbleToScale.
public struct AutoscalerCondition: Modeled {
  public var type = ""
  public var status = ""
  public var lastTransitionTime: Time?
  public var reason = ""
  public var message = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<AutoscalerCondition>("HorizontalPodAutoscalerCondition") {
    $0.field("type", \.type, always: true)
    $0.field("status", \.status, always: true)
    $0.field("lastTransitionTime", \.lastTransitionTime)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
  }
}
