import Messages
import Simulation
import Tree

/// Runs pods that have stable names, such as db-0 and db-1, and their own storage.
public struct StatefulSet: SpecStatusKind {
  public var spec = StatefulSetSpec()
  public var status = StatefulSetStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "apps", "v1", "StatefulSet", plural: "statefulsets", short: ["sts"], categories: ["all"],
    status: true, scale: true)

  public static let schema = Schema<StatefulSet>(
    "StatefulSet",
    Text(
      "Runs pods that each have a stable ordinal, DNS name and persistent storage.",
      "运行有状态应用，每个 Pod 都有稳定的序号、域名和持久存储。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let nameRule: NameRule = .label

  public static let columns: [Column<StatefulSet>] = [
    .name,
    Column("Ready") { set, _ in "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)" },
    .age,
    Column("Containers", wide: true) { set, _ in set.spec.template.spec.containerNames },
    Column("Images", wide: true) { set, _ in set.spec.template.spec.imageNames },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.podManagementPolicy.isEmpty { spec.podManagementPolicy = "OrderedReady" }
    if spec.updateStrategy.type.isEmpty { spec.updateStrategy.type = "RollingUpdate" }
    if spec.updateStrategy.type == "RollingUpdate" {
      var rolling = spec.updateStrategy.rollingUpdate ?? StatefulSetRollingUpdate()
      if rolling.partition == nil { rolling.partition = 0 }
      spec.updateStrategy.rollingUpdate = rolling
    }
    var retention = spec.persistentVolumeClaimRetentionPolicy ?? ClaimRetentionPolicy()
    if retention.whenDeleted.isEmpty { retention.whenDeleted = "Retain" }
    if retention.whenScaled.isEmpty { retention.whenScaled = "Retain" }
    spec.persistentVolumeClaimRetentionPolicy = retention
    if spec.replicas == nil { spec.replicas = 1 }
    if spec.revisionHistoryLimit == nil { spec.revisionHistoryLimit = 10 }
    spec.template.spec.setDefaults()
    for index in spec.volumeClaimTemplates.indices {
      spec.volumeClaimTemplates[index].setDefaults()
    }
  }
}

/// The desired state of a StatefulSet.
public struct StatefulSetSpec: Modeled {
  public var replicas: Int32?
  public var selector: LabelSelector?
  public var template = PodTemplate()
  public var volumeClaimTemplates: [ClaimTemplate] = []
  public var serviceName = ""
  public var podManagementPolicy = ""
  public var updateStrategy = StatefulSetUpdateStrategy()
  public var revisionHistoryLimit: Int32?
  public var minReadySeconds: Int32 = 0
  public var persistentVolumeClaimRetentionPolicy: ClaimRetentionPolicy?
  public var ordinals: StatefulSetOrdinals?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<StatefulSetSpec>("StatefulSetSpec") {
    $0.field("replicas", \.replicas, default: "1")
    $0.field("selector", \.selector, always: true, required: true)
    $0.field("template", \.template, always: true, required: true)
    $0.field("volumeClaimTemplates", \.volumeClaimTemplates)
    $0.field("serviceName", \.serviceName, always: true)
    $0.field(
      "podManagementPolicy", \.podManagementPolicy, values: ["OrderedReady", "Parallel"],
      default: "OrderedReady")
    $0.field("updateStrategy", \.updateStrategy, always: true)
    $0.field("revisionHistoryLimit", \.revisionHistoryLimit, default: "10")
    $0.field("minReadySeconds", \.minReadySeconds)
    $0.field("persistentVolumeClaimRetentionPolicy", \.persistentVolumeClaimRetentionPolicy)
    $0.field("ordinals", \.ordinals)
  }
}

/// The template of a claim that a StatefulSet creates for each of its pods.
public struct ClaimTemplate: Modeled {
  public var apiVersion = ""
  public var kind = ""
  public var metadata = Metadata()
  public var spec = PersistentVolumeClaimSpec()
  public var status = PersistentVolumeClaimStatus()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ClaimTemplate>("PersistentVolumeClaim") {
    $0.field("apiVersion", \.apiVersion)
    $0.field("kind", \.kind)
    $0.field("metadata", \.metadata, always: true)
    $0.field("spec", \.spec, "The storage to request for each pod.", "为每个 Pod 申领的存储。", always: true)
    $0.field(
      "status", \.status, "The status of the claim. Not used in a template.", "PVC 的状态。在模板中不使用。",
      always: true)
  }

  mutating func setDefaults() {
    apiVersion = "v1"
    kind = "PersistentVolumeClaim"
    spec.setDefaults()
    if status.phase.isEmpty { status.phase = "Pending" }
  }
}

/// The strategy for replacing a StatefulSet's pods when its template changes.
public struct StatefulSetUpdateStrategy: Modeled {
  public var type = ""
  public var rollingUpdate: StatefulSetRollingUpdate?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<StatefulSetUpdateStrategy>("StatefulSetUpdateStrategy") {
    $0.field("type", \.type, values: ["RollingUpdate", "OnDelete"], default: "RollingUpdate")
    $0.field("rollingUpdate", \.rollingUpdate)
  }
}

/// The parameters of a rolling update. Only pods with an ordinal of at least `partition` are
/// updated.
public struct StatefulSetRollingUpdate: Modeled {
  public var partition: Int32?
  public var maxUnavailable: IntOrString?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<StatefulSetRollingUpdate>("RollingUpdateStatefulSetStrategy") {
    $0.field("partition", \.partition, default: "0")
    $0.field("maxUnavailable", \.maxUnavailable)
  }
}

/// The policy for keeping or deleting a StatefulSet's claims.
public struct ClaimRetentionPolicy: Modeled {
  public var whenDeleted = ""
  public var whenScaled = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ClaimRetentionPolicy>(
    "StatefulSetPersistentVolumeClaimRetentionPolicy"
  ) {
    $0.field("whenDeleted", \.whenDeleted, default: "Retain")
    $0.field("whenScaled", \.whenScaled, default: "Retain")
  }
}

/// The first ordinal of a StatefulSet's pods.
public struct StatefulSetOrdinals: Modeled {
  public var start: Int32 = 0
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<StatefulSetOrdinals>("StatefulSetOrdinals") {
    $0.field("start", \.start, always: true, default: "0")
  }
}

/// The observed state of a StatefulSet.
public struct StatefulSetStatus: Modeled {
  public var observedGeneration: Int64 = 0
  public var replicas: Int32 = 0
  public var readyReplicas: Int32 = 0
  public var currentReplicas: Int32 = 0
  public var updatedReplicas: Int32 = 0
  public var currentRevision = ""
  public var updateRevision = ""
  public var collisionCount: Int32?
  public var conditions: [WorkloadCondition] = []
  public var availableReplicas: Int32 = 0
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<StatefulSetStatus>("StatefulSetStatus") {
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("replicas", \.replicas, always: true)
    $0.field("readyReplicas", \.readyReplicas)
    $0.field("currentReplicas", \.currentReplicas)
    $0.field("updatedReplicas", \.updatedReplicas)
    $0.field("currentRevision", \.currentRevision)
    $0.field("updateRevision", \.updateRevision)
    $0.field("collisionCount", \.collisionCount)
    $0.field(
      "conditions", \.conditions,
      as: .list(WorkloadCondition.shape).named("StatefulSetCondition", without: ["lastUpdateTime"]),
      merging: .byKey(["type"]))
    $0.field("availableReplicas", \.availableReplicas, always: true)
  }
}
