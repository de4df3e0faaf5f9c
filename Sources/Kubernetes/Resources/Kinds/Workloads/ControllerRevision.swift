import Messages
import Simulation
import Tree

/// A snapshot of a DaemonSet's or StatefulSet's pod template, for updates and rollbacks.
public struct ControllerRevision: Kind {
  public var data: Value = .null
  public var revision: Int64 = 0
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "apps", "v1", "ControllerRevision", plural: "controllerrevisions")

  public static let schema = Schema<ControllerRevision>(
    "ControllerRevision",
    Text(
      "An immutable snapshot of a DaemonSet's or StatefulSet's pod template, kept for updates and rollbacks.",
      "DaemonSet 或 StatefulSet 的 Pod 模板的不可变快照，用于更新和回滚。")
  ) {
    $0.field("data", \.data)
    $0.field("revision", \.revision, always: true, required: true)
  }

  public static let columns: [Column<ControllerRevision>] = [
    .name,
    Column("Controller") { revision, _ in
      guard let owner = revision.metadata.controller else { return "<none>" }
      let group = owner.apiVersion.split(separator: "/").dropLast().first.map { "." + $0 } ?? ""
      return owner.kind.lowercased() + group + "/" + owner.name
    },
    Column("Revision") { revision, _ in String(revision.revision) },
    .age,
  ]

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if data.isNull { errors.required("data", "data is mandatory") }
    errors.checkNotNegative(revision, "revision")
  }

  public func validateUpdate(
    from old: ControllerRevision, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if data != old.data { errors.invalid("data", "runtime.RawExtension{}", "field is immutable") }
  }
}

/// A pod template that stands alone; nothing in a cluster acts on it.
public struct StoredPodTemplate: Kind {
  public var template = PodTemplate()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource("", "v1", "PodTemplate", plural: "podtemplates")

  public static let schema = Schema<StoredPodTemplate>(
    "PodTemplate",
    Text(
      "A standalone pod template. No built-in controller creates pods from it.",
      "独立保存的 Pod 模板。内置控制器不会用它创建 Pod。")
  ) {
    $0.field("template", \.template, always: true)
  }

  public static let columns: [Column<StoredPodTemplate>] = [
    .name,
    Column("Containers") { object, _ in object.template.spec.containerNames },
    Column("Images") { object, _ in object.template.spec.imageNames },
    Column("Pod Labels") { object, _ in object.template.metadata.labels.selectorText },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) { template.spec.setDefaults() }
  public func specDiffers(from old: StoredPodTemplate) -> Bool { template != old.template }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    WorkloadRules.validate(template, &errors, requireAlways: false, at: "template")
  }
}
