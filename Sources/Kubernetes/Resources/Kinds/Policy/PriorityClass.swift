import Messages
import Simulation
import Tree

/// A named pod priority. Higher-priority pods can preempt lower-priority ones.
public struct PriorityClass: Kind {
  public var value: Int32 = 0
  public var globalDefault = false
  public var description = ""
  public var preemptionPolicy: String?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "scheduling.k8s.io", "v1", "PriorityClass", plural: "priorityclasses", short: ["pc"],
    namespaced: false)

  public static let schema = Schema<PriorityClass>(
    "PriorityClass",
    Text(
      "A named pod priority. Higher-priority pods are scheduled first and can preempt lower-priority ones.",
      "具名的 Pod 优先级。优先级高的 Pod 先被调度，并可抢占优先级低的 Pod。")
  ) {
    $0.field("value", \.value, always: true, required: true)
    $0.field("globalDefault", \.globalDefault)
    $0.field("description", \.description)
    $0.field(
      "preemptionPolicy", \.preemptionPolicy, values: ["Never", "PreemptLowerPriority"],
      default: "PreemptLowerPriority")
  }

  public static let columns: [Column<PriorityClass>] = [
    .name,
    Column("Value") { object, _ in String(object.value) },
    Column("Global-Default") { object, _ in object.globalDefault ? "true" : "false" },
    .age,
    Column("PreemptionPolicy") { object, _ in object.preemptionPolicy ?? "" },
  ]

  /// The classes that every cluster has.
  public static let builtIn: [(name: String, value: Int32, description: String)] = [
    (
      "system-cluster-critical", 2_000_000_000,
      "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary."
    ),
    (
      "system-node-critical", 2_000_001_000,
      "Used for system critical pods that must not be moved from their current node."
    ),
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if preemptionPolicy == nil { preemptionPolicy = "PreemptLowerPriority" }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    let isBuiltIn = Self.builtIn.contains { $0.name == metadata.name }
    if metadata.name.hasPrefix("system-") {
      if !isBuiltIn {
        errors.forbidden(
          "metadata.name",
          "priority class names with 'system-' prefix are reserved for system use only. error: \(metadata.name) is not a known system priority class"
        )
      }
    } else if value > 1_000_000_000 {
      errors.forbidden(
        "value",
        "maximum allowed value of a user defined priority is 1000000000")
    }
    if preemptionPolicy == "" { return errors.required("preemptionPolicy") }
    errors.checkOneOf(preemptionPolicy, "preemptionPolicy", "PreemptLowerPriority", "Never")
  }

  public func validateUpdate(
    from old: PriorityClass, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if value != old.value {
      errors.forbidden("value", "may not be changed in an update.")
    }
    if preemptionPolicy != old.preemptionPolicy {
      errors.invalid(
        "preemptionPolicy", string: preemptionPolicy ?? "", "field is immutable")
    }
  }
}
