import Messages
import Tree

/// Keeps a given number of identical pods running.
public struct ReplicaSet: SpecStatusKind {
  public var spec = ReplicaSetSpec()
  public var status = ReplicaSetStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "apps", "v1", "ReplicaSet", plural: "replicasets", short: ["rs"], categories: ["all"],
    status: true, scale: true)

  public static let schema = Schema<ReplicaSet>(
    "ReplicaSet",
    Text(
      "Keeps a given number of identical pods running. It is usually managed by a Deployment.",
      "确保指定数量的相同 Pod 持续运行。通常由 Deployment 管理。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let selectableFields = ["status.replicas"]
  public func selectableField(_ path: String) -> String? {
    path == "status.replicas" ? String(status.replicas) : nil
  }

  public static let columns: [Column<ReplicaSet>] = [
    .name,
    Column("Desired") { set, _ in String(set.spec.replicas ?? 0) },
    Column("Current") { set, _ in String(set.status.replicas) },
    Column("Ready") { set, _ in String(set.status.readyReplicas) },
    .age,
    Column("Containers", wide: true) { set, _ in set.spec.template.spec.containerNames },
    Column("Images", wide: true) { set, _ in set.spec.template.spec.imageNames },
    Column("Selector", wide: true) { set, _ in set.spec.selector?.text ?? "<none>" },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.replicas == nil { spec.replicas = 1 }
    spec.template.spec.setDefaults()
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    errors.checkNotNegative(spec.replicas.map(Int64.init), "spec.replicas")
    errors.checkNotNegative(Int64(spec.minReadySeconds), "spec.minReadySeconds")
    WorkloadRules.validate(spec.selector, spec.template, &errors, requireAlways: true)
  }

  public func validateUpdate(
    from old: ReplicaSet, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    WorkloadRules.validateSelectorUpdate(spec.selector, old.spec.selector, &errors)
  }
}

/// The desired state of a ReplicaSet.
public struct ReplicaSetSpec: Modeled {
  public var replicas: Int32?
  public var minReadySeconds: Int32 = 0
  public var selector: LabelSelector?
  public var template = PodTemplate()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ReplicaSetSpec>("ReplicaSetSpec") {
    $0.field("replicas", \.replicas, default: "1")
    $0.field("minReadySeconds", \.minReadySeconds)
    $0.field("selector", \.selector, always: true, required: true)
    $0.field("template", \.template)
  }
}

/// The observed state of a ReplicaSet.
public struct ReplicaSetStatus: Modeled {
  public var replicas: Int32 = 0
  public var fullyLabeledReplicas: Int32 = 0
  public var readyReplicas: Int32 = 0
  public var availableReplicas: Int32 = 0
  public var observedGeneration: Int64 = 0
  public var conditions: [WorkloadCondition] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ReplicaSetStatus>("ReplicaSetStatus") {
    $0.field("replicas", \.replicas, always: true)
    $0.field("fullyLabeledReplicas", \.fullyLabeledReplicas)
    $0.field("readyReplicas", \.readyReplicas)
    $0.field("availableReplicas", \.availableReplicas)
    $0.field("observedGeneration", \.observedGeneration)
    $0.field(
      "conditions", \.conditions,
      as: .list(WorkloadCondition.shape).named("ReplicaSetCondition", without: ["lastUpdateTime"]),
      merging: .byKey(["type"]))
  }
}

/// A condition of a workload. Namespaces and CertificateSigningRequests use this type too.
public struct WorkloadCondition: Modeled {
  public var type = ""
  public var status = ""
  public var lastUpdateTime: Time?
  public var lastTransitionTime: Time?
  public var reason = ""
  public var message = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<WorkloadCondition>("Condition") {
    $0.field("type", \.type, always: true)
    $0.field("status", \.status, always: true)
    $0.field("lastUpdateTime", \.lastUpdateTime)
    $0.field("lastTransitionTime", \.lastTransitionTime)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
  }
}
