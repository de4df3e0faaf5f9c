import Messages
import Simulation
import Tree

/// Runs one pod on every eligible node.
public struct DaemonSet: SpecStatusKind {
  public var spec = DaemonSetSpec()
  public var status = DaemonSetStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "apps", "v1", "DaemonSet", plural: "daemonsets", short: ["ds"], categories: ["all"],
    status: true)

  public static let schema = Schema<DaemonSet>(
    "DaemonSet",
    Text("Runs one pod on every eligible node.", "在每个符合条件的节点上运行一个 Pod。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let columns: [Column<DaemonSet>] = [
    .name,
    Column("Desired") { set, _ in String(set.status.desiredNumberScheduled) },
    Column("Current") { set, _ in String(set.status.currentNumberScheduled) },
    Column("Ready") { set, _ in String(set.status.numberReady) },
    Column("Up-to-date") { set, _ in String(set.status.updatedNumberScheduled) },
    Column("Available") { set, _ in String(set.status.numberAvailable) },
    Column("Node Selector") { set, _ in set.spec.template.spec.nodeSelector.selectorText },
    .age,
    Column("Containers", wide: true) { set, _ in set.spec.template.spec.containerNames },
    Column("Images", wide: true) { set, _ in set.spec.template.spec.imageNames },
    Column("Selector", wide: true) { set, _ in set.spec.selector.cell },
  ]

  /// The annotation that counts changes to the template, for older clients.
  public static let templateGeneration = "deprecated.daemonset.template.generation"

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.updateStrategy.type.isEmpty { spec.updateStrategy.type = "RollingUpdate" }
    if spec.updateStrategy.type == "RollingUpdate" {
      var rolling = spec.updateStrategy.rollingUpdate ?? DaemonSetRollingUpdate()
      if rolling.maxUnavailable == nil { rolling.maxUnavailable = .int(1) }
      if rolling.maxSurge == nil { rolling.maxSurge = .int(0) }
      spec.updateStrategy.rollingUpdate = rolling
    }
    if spec.revisionHistoryLimit == nil { spec.revisionHistoryLimit = 10 }
    spec.template.spec.setDefaults()
  }

  public mutating func prepare(_ metadata: inout Metadata, old: Object<DaemonSet>?) {
    let name = Self.templateGeneration
    guard let old else { return metadata.annotations[name] = "1" }
    let before = Int64(old.metadata.annotations[name] ?? "") ?? 1
    let hasChanged = spec.template != old.spec.template
    metadata.annotations[name] = String(hasChanged ? before +| 1 : before)
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    spec.selector?.validate(at: "spec.selector", &errors)
    WorkloadRules.requireMatch(spec.selector, spec.template, &errors)
    if let selector = spec.selector, selector.matchLabels.isEmpty,
      selector.matchExpressions.isEmpty
    {
      errors.invalid("spec.selector", selector.goText, "empty selector is invalid for daemonset")
    }
    WorkloadRules.validate(spec.template, &errors, requireAlways: true, kind: "DaemonSet")
    errors.checkNotNegative(Int64(spec.minReadySeconds), "spec.minReadySeconds")
    spec.updateStrategy.validate(at: "spec.updateStrategy", &errors)
    errors.checkNotNegative(spec.revisionHistoryLimit.map(Int64.init), "spec.revisionHistoryLimit")
  }

  public func validateUpdate(
    from old: DaemonSet, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    WorkloadRules.validateSelectorUpdate(spec.selector, old.spec.selector, &errors)
  }
}

/// The desired state of a DaemonSet.
public struct DaemonSetSpec: Modeled {
  public var selector: LabelSelector?
  public var template = PodTemplate()
  public var updateStrategy = DaemonSetUpdateStrategy()
  public var minReadySeconds: Int32 = 0
  public var revisionHistoryLimit: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DaemonSetSpec>("DaemonSetSpec") {
    $0.field("selector", \.selector, always: true, required: true)
    $0.field("template", \.template, always: true, required: true)
    $0.field("updateStrategy", \.updateStrategy, always: true)
    $0.field("minReadySeconds", \.minReadySeconds)
    $0.field("revisionHistoryLimit", \.revisionHistoryLimit, default: "10")
  }
}

/// The strategy for replacing a DaemonSet's pods when its template changes.
public struct DaemonSetUpdateStrategy: Modeled {
  public var type = ""
  public var rollingUpdate: DaemonSetRollingUpdate?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DaemonSetUpdateStrategy>("DaemonSetUpdateStrategy") {
    $0.field("type", \.type, values: ["RollingUpdate", "OnDelete"], default: "RollingUpdate")
    $0.field("rollingUpdate", \.rollingUpdate)
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    switch type {
    case "OnDelete": break
    case "RollingUpdate":
      guard let rollingUpdate else { return errors.required(path + ".rollingUpdate") }
      rollingUpdate.validate(at: path + ".rollingUpdate", &errors)
    default:
      errors.unsupported(
        path,
        shown:
          "apps.DaemonSetUpdateStrategy{Type:\(quoted(type)), RollingUpdate:(*apps.RollingUpdateDaemonSet)(nil)}",
        ["RollingUpdate", "OnDelete"])
    }
  }
}

/// How many nodes may be without the pod, or have two, during an update.
public struct DaemonSetRollingUpdate: Modeled {
  public var maxUnavailable: IntOrString?
  public var maxSurge: IntOrString?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DaemonSetRollingUpdate>("RollingUpdateDaemonSet") {
    $0.field("maxUnavailable", \.maxUnavailable, default: "1")
    $0.field("maxSurge", \.maxSurge, default: "0")
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    maxUnavailable?.validate(at: path + ".maxUnavailable", &errors)
    maxSurge?.validate(at: path + ".maxSurge", &errors)
    let hasUnavailable = maxUnavailable.map { !$0.isZero } ?? false
    let hasSurge = maxSurge.map { !$0.isZero } ?? false
    switch (hasUnavailable, hasSurge) {
    case (true, true):
      errors.invalid(
        path + ".maxSurge", maxSurge?.goText ?? "null",
        "may not be set when maxUnavailable is non-zero"
      )
    case (false, false): errors.required(path + ".maxUnavailable", "cannot be 0 when maxSurge is 0")
    default: break
    }
  }
}

/// The observed state of a DaemonSet.
public struct DaemonSetStatus: Modeled {
  public var currentNumberScheduled: Int32 = 0
  public var numberMisscheduled: Int32 = 0
  public var desiredNumberScheduled: Int32 = 0
  public var numberReady: Int32 = 0
  public var observedGeneration: Int64 = 0
  public var updatedNumberScheduled: Int32 = 0
  public var numberAvailable: Int32 = 0
  public var numberUnavailable: Int32 = 0
  public var collisionCount: Int32?
  public var conditions: [WorkloadCondition] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DaemonSetStatus>("DaemonSetStatus") {
    $0.field("currentNumberScheduled", \.currentNumberScheduled, always: true)
    $0.field("numberMisscheduled", \.numberMisscheduled, always: true)
    $0.field("desiredNumberScheduled", \.desiredNumberScheduled, always: true)
    $0.field("numberReady", \.numberReady, always: true)
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("updatedNumberScheduled", \.updatedNumberScheduled)
    $0.field("numberAvailable", \.numberAvailable)
    $0.field("numberUnavailable", \.numberUnavailable)
    $0.field("collisionCount", \.collisionCount)
    $0.field(
      "conditions", \.conditions,
      as: .list(WorkloadCondition.shape).named("DaemonSetCondition", without: ["lastUpdateTime"]),
      merging: .byKey(["type"]))
  }
}
