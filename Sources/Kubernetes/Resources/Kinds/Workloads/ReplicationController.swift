import Messages
import Simulation
import Tree

/// The predecessor of ReplicaSet, which supports only equality-based selectors.
public struct ReplicationController: SpecStatusKind {
  public var spec = ReplicationControllerSpec()
  public var status = ReplicaSetStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "", "v1", "ReplicationController", plural: "replicationcontrollers", short: ["rc"],
    categories: ["all"], status: true, scale: true)

  public static let schema = Schema<ReplicationController>(
    "ReplicationController",
    Text(
      "Keeps a given number of identical pods running. It is the predecessor of ReplicaSet, and supports only equality-based selectors.",
      "确保指定数量的相同 Pod 持续运行。它是 ReplicaSet 的前身，只支持基于等值的选择器。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, as: statusShape, always: true)
  }

  /// The status of a ReplicaSet, under this kind's names.
  private static var statusShape: Shape {
    let fields = ReplicaSetStatus.schema.structure.fields.map { field -> FieldShape in
      guard field.name == "conditions" else { return field }
      let shape = field.shape.named("ReplicationControllerCondition")
      return FieldShape(field.name, shape, field.text, merging: field.merging)
    }
    return .inline("ReplicationControllerStatus", fields)
  }

  public static let columns: [Column<ReplicationController>] = [
    .name,
    Column("Desired") { set, _ in String(set.spec.replicas ?? 0) },
    Column("Current") { set, _ in String(set.status.replicas) },
    Column("Ready") { set, _ in String(set.status.readyReplicas) },
    .age,
    Column("Containers", wide: true) { set, _ in set.spec.template.spec.containerNames },
    Column("Images", wide: true) { set, _ in set.spec.template.spec.imageNames },
    Column("Selector", wide: true) { set, _ in set.spec.selector.selectorText },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.replicas == nil { spec.replicas = 1 }
    let labels = spec.template.metadata.labels
    if spec.selector.isEmpty { spec.selector = labels }
    if metadata.labels.isEmpty { metadata.labels = labels }
    spec.template.spec.setDefaults()
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    errors.checkNotNegative(Int64(spec.minReadySeconds), "spec.minReadySeconds")
    if spec.selector.isEmpty { errors.required("spec.selector") }
    errors.checkNotNegative(spec.replicas.map(Int64.init), "spec.replicas")
    let labels = spec.template.metadata.labels
    if !spec.selector.isEmpty, !spec.selector.allSatisfy({ labels[$0.key] == $0.value }) {
      errors.invalid(
        "spec.template.metadata.labels", WorkloadRules.goMap(labels),
        "`selector` does not match template `labels`")
      errors.note(.selectorMismatch)
    }
    if spec.template == PodTemplate() || spec.template.spec.containers.isEmpty && labels.isEmpty {
      errors.required("spec.template")
    } else {
      WorkloadRules.validate(spec.template, &errors, requireAlways: true)
    }
  }
}

/// The desired state of a ReplicationController.
public struct ReplicationControllerSpec: Modeled {
  public var replicas: Int32?
  public var minReadySeconds: Int32 = 0
  public var selector = StringMap()
  public var template = PodTemplate()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ReplicationControllerSpec>("ReplicationControllerSpec") {
    $0.field("replicas", \.replicas, default: "1")
    $0.field("minReadySeconds", \.minReadySeconds)
    $0.field("selector", \.selector)
    $0.field("template", \.template)
  }
}

extension StringMap {
  /// An equality-based selector as tables show it.
  public var selectorText: String {
    isEmpty ? "<none>" : map { $0.key + "=" + $0.value }.joined(separator: ",")
  }
}
