import Messages
import Simulation
import Tree

/// Manages ReplicaSets to provide rolling updates and rollbacks.
public struct Deployment: SpecStatusKind {
  public var spec = DeploymentSpec()
  public var status = DeploymentStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "apps", "v1", "Deployment", plural: "deployments", short: ["deploy"], categories: ["all"],
    status: true, scale: true)

  public static let schema = Schema<Deployment>(
    "Deployment",
    Text(
      "Runs replicas of a stateless application, and manages ReplicaSets to provide rolling updates and rollbacks.",
      "运行无状态应用的多个副本，并通过管理 ReplicaSet 实现滚动更新和回滚。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let columns: [Column<Deployment>] = [
    .name,
    Column("Ready") { set, _ in "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)" },
    Column("Up-to-date") { set, _ in String(set.status.updatedReplicas) },
    Column("Available") { set, _ in String(set.status.availableReplicas) },
    .age,
    Column("Containers", wide: true) { set, _ in set.spec.template.spec.containerNames },
    Column("Images", wide: true) { set, _ in set.spec.template.spec.imageNames },
    Column("Selector", wide: true) { set, _ in set.spec.selector?.text ?? "<none>" },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.replicas == nil { spec.replicas = 1 }
    if spec.strategy.type.isEmpty { spec.strategy.type = "RollingUpdate" }
    if spec.strategy.type == "RollingUpdate" {
      var rolling = spec.strategy.rollingUpdate ?? RollingUpdate()
      if rolling.maxUnavailable == nil { rolling.maxUnavailable = .string("25%") }
      if rolling.maxSurge == nil { rolling.maxSurge = .string("25%") }
      spec.strategy.rollingUpdate = rolling
    }
    if spec.revisionHistoryLimit == nil { spec.revisionHistoryLimit = 10 }
    if spec.progressDeadlineSeconds == nil { spec.progressDeadlineSeconds = 600 }
    spec.template.spec.setDefaults()
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    errors.checkNotNegative(spec.replicas.map(Int64.init), "spec.replicas")
    WorkloadRules.validate(spec.selector, spec.template, &errors, requireAlways: true)
    spec.strategy.validate(at: "spec.strategy", &errors)
    errors.checkNotNegative(Int64(spec.minReadySeconds), "spec.minReadySeconds")
    errors.checkNotNegative(spec.revisionHistoryLimit.map(Int64.init), "spec.revisionHistoryLimit")
    errors.checkNotNegative(
      spec.progressDeadlineSeconds.map(Int64.init), "spec.progressDeadlineSeconds")
    if let deadline = spec.progressDeadlineSeconds, deadline <= spec.minReadySeconds, deadline >= 0
    {
      errors.invalid(
        "spec.progressDeadlineSeconds", Int64(deadline), "must be greater than minReadySeconds")
    }
  }

  public func validateUpdate(
    from old: Deployment, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    WorkloadRules.validateSelectorUpdate(spec.selector, old.spec.selector, &errors)
  }
}

/// The desired state of a Deployment.
public struct DeploymentSpec: Modeled {
  public var replicas: Int32?
  public var selector: LabelSelector?
  public var template = PodTemplate()
  public var strategy = DeploymentStrategy()
  public var minReadySeconds: Int32 = 0
  public var revisionHistoryLimit: Int32?
  public var paused = false
  public var progressDeadlineSeconds: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DeploymentSpec>("DeploymentSpec") {
    $0.field("replicas", \.replicas, default: "1")
    $0.field("selector", \.selector, always: true, required: true)
    $0.field("template", \.template, always: true, required: true)
    $0.field("strategy", \.strategy, always: true, merging: .retainKeys)
    $0.field("minReadySeconds", \.minReadySeconds)
    $0.field("revisionHistoryLimit", \.revisionHistoryLimit, default: "10")
    $0.field("paused", \.paused)
    $0.field("progressDeadlineSeconds", \.progressDeadlineSeconds, default: "600")
  }
}

/// The strategy for replacing a Deployment's pods when its template changes.
public struct DeploymentStrategy: Modeled {
  public var type = ""
  public var rollingUpdate: RollingUpdate?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DeploymentStrategy>("DeploymentStrategy") {
    $0.field("type", \.type, values: ["RollingUpdate", "Recreate"], default: "RollingUpdate")
    $0.field("rollingUpdate", \.rollingUpdate)
  }

  public func validate(at path: String, _ errors: inout FieldErrors) {
    switch type {
    case "Recreate":
      if rollingUpdate != nil {
        errors.forbidden(
          path + ".rollingUpdate", "may not be specified when strategy `type` is 'Recreate'")
      }
    case "RollingUpdate":
      rollingUpdate?.validate(at: path + ".rollingUpdate", &errors)
    default:
      let shown =
        "apps.DeploymentStrategy{Type:\(quoted(type)), RollingUpdate:(*apps.RollingUpdateDeployment)(nil)}"
      errors.unsupported(path, shown: shown, ["Recreate", "RollingUpdate"])
    }
  }
}

/// How many pods may be unavailable, and how many extra pods may exist, during a rolling update.
public struct RollingUpdate: Modeled {
  public var maxUnavailable: IntOrString?
  public var maxSurge: IntOrString?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<RollingUpdate>("RollingUpdateDeployment") {
    $0.field("maxUnavailable", \.maxUnavailable, default: "25%")
    $0.field("maxSurge", \.maxSurge, default: "25%")
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    for (name, value) in [("maxUnavailable", maxUnavailable), ("maxSurge", maxSurge)] {
      value?.validate(at: path + "." + name, &errors)
    }
    if let unavailable = maxUnavailable, let surge = maxSurge, unavailable.isZero, surge.isZero {
      errors.invalid(
        path + ".maxUnavailable", unavailable.goText, "may not be 0 when `maxSurge` is 0")
    }
    if case .string(let text)? = maxUnavailable, text.hasSuffix("%"),
      let percent = Int(text.dropLast()), percent > 100
    {
      errors.invalid(
        path + ".maxUnavailable", maxUnavailable?.goText ?? "", "must not be greater than 100%")
    }
  }
}

extension IntOrString {
  var isZero: Bool {
    switch self {
    case .int(let number): number == 0
    case .string(let text): text.hasSuffix("%") && Int(text.dropLast()) == 0
    }
  }

  /// As Go's `%#v` shows it.
  var goText: String {
    switch self {
    case .int(let number): "intstr.IntOrString{Type:0, IntVal:\(number), StrVal:\"\"}"
    case .string(let text): "intstr.IntOrString{Type:1, IntVal:0, StrVal:\(quoted(text))}"
    }
  }

  /// Checks that the value is a non-negative integer or a percentage.
  func validate(at path: String, _ errors: inout FieldErrors) {
    switch self {
    case .int(let number):
      if number < 0 { errors.invalid(path, goText, "must be greater than or equal to 0") }
    case .string(let text):
      let digits = text.dropLast()
      if !text.hasSuffix("%") || digits.isEmpty
        || !digits.utf8.allSatisfy({ (48...57).contains($0) })
      {
        errors.invalid(
          path, goText,
          "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')"
        )
      }
    }
  }
}

/// The observed state of a Deployment.
public struct DeploymentStatus: Modeled {
  public var observedGeneration: Int64 = 0
  public var replicas: Int32 = 0
  public var updatedReplicas: Int32 = 0
  public var readyReplicas: Int32 = 0
  public var availableReplicas: Int32 = 0
  public var unavailableReplicas: Int32 = 0
  public var conditions: [WorkloadCondition] = []
  public var collisionCount: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DeploymentStatus>("DeploymentStatus") {
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("replicas", \.replicas)
    $0.field("updatedReplicas", \.updatedReplicas)
    $0.field("readyReplicas", \.readyReplicas)
    $0.field("availableReplicas", \.availableReplicas)
    $0.field("unavailableReplicas", \.unavailableReplicas)
    $0.field(
      "conditions", \.conditions, as: .list(WorkloadCondition.shape).named("DeploymentCondition"),
      merging: .byKey(["type"]))
    $0.field("collisionCount", \.collisionCount)
  }

  public func condition(_ type: String) -> WorkloadCondition? {
    conditions.first { $0.type == type }
  }
}
