import Messages
import Simulation
import Tree

/// A scope for names: objects in different namespaces may have the same name.
public struct Namespace: SpecStatusKind {
  public var spec = NamespaceSpec()
  public var status = NamespaceStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "", "v1", "Namespace", plural: "namespaces", short: ["ns"], namespaced: false,
    verbs: [
      "create", "delete", "get", "list", "patch", "update", "watch",
    ], status: true)

  public static let schema = Schema<Namespace>(
    "Namespace", Text("A scope for object names, quotas and permissions.", "对象名称、配额和权限的作用域。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let selectableFields = ["status.phase"]
  public func selectableField(_ path: String) -> String? {
    path == "status.phase" ? status.phase : nil
  }
  public static let nameRule = NameRule.label

  public static let columns: [Column<Namespace>] = [
    .name, Column("Status") { namespace, _ in namespace.status.phase }, .age,
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if !metadata.name.isEmpty { metadata.labels["kubernetes.io/metadata.name"] = metadata.name }
  }

  public mutating func keepStatus(of old: Namespace?) {
    if let old {
      status = old.status
      spec.finalizers = old.spec.finalizers
    } else {
      status = NamespaceStatus()
      status.phase = "Active"
      spec.finalizers = ["kubernetes"]
    }
  }
}

/// The finalizers that must finish before a namespace is removed.
public struct NamespaceSpec: Modeled {
  public var finalizers: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NamespaceSpec>("NamespaceSpec") {
    $0.field("finalizers", \.finalizers)
  }
}

/// The phase and conditions of a namespace.
public struct NamespaceStatus: Modeled {
  public var phase = ""
  public var conditions: [WorkloadCondition] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NamespaceStatus>("NamespaceStatus") {
    $0.field("phase", \.phase)
    $0.field(
      "conditions", \.conditions,
      as: .list(WorkloadCondition.shape).named("NamespaceCondition", without: ["lastUpdateTime"]),
      merging: .byKey(["type"]))
  }
}
