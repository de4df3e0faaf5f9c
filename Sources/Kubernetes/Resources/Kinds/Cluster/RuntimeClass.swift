import Messages
import Simulation
import Tree

/// A container runtime configuration that pods can select, such as one that uses lightweight VMs.
public struct RuntimeClass: Kind {
  public var handler = ""
  public var overhead: Value = .null
  public var scheduling: Value = .null
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "node.k8s.io", "v1", "RuntimeClass", plural: "runtimeclasses", namespaced: false)
  public static let schema = Schema<RuntimeClass>(
    "RuntimeClass",
    Text(
      "A container runtime configuration, which pods select with runtimeClassName.",
      "一种容器运行时配置，Pod 通过 runtimeClassName 选用。")
  ) {
    $0.field("handler", \.handler, always: true, required: true)
    $0.field("overhead", \.overhead, as: .known("Overhead"))
    $0.field("scheduling", \.scheduling, as: .known("Scheduling"))
  }
  public static let columns: [Column<RuntimeClass>] = [
    .name, Column("Handler") { object, _ in object.handler }, .age,
  ]
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for problem in NameRules.dns1123Label(handler) {
      errors.invalid("handler", string: handler, problem)
    }
  }
  public func validateUpdate(
    from old: RuntimeClass, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if handler != old.handler {
      errors.invalid("handler", string: handler, "field is immutable")
    }
  }
}

/// The health of a control plane component. This kind is deprecated.
public struct ComponentStatus: Kind {
  public var conditions: [Value] = []
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "", "v1", "ComponentStatus", plural: "componentstatuses", short: ["cs"], namespaced: false,
    verbs: ["get", "list"])
  public static var deprecationWarning: String? { "v1 ComponentStatus is deprecated in v1.19+" }
  public static let schema = Schema<ComponentStatus>(
    "ComponentStatus",
    Text(
      "The health of a control plane component. Deprecated since v1.19.",
      "控制平面组件的健康状态。自 v1.19 起已弃用。")
  ) {
    $0.field(
      "conditions", \.conditions, as: .list(.known("ComponentCondition")), merging: .byKey(["type"])
    )
  }
  public static let columns: [Column<ComponentStatus>] = [
    .name,
    Column("Status") { object, _ in
      object.conditions.first?["status"]?.string == "True" ? "Healthy" : "Unhealthy"
    },
    Column("Message") { object, _ in object.conditions.first?["message"]?.string ?? "" },
    Column("Error") { object, _ in object.conditions.first?["error"]?.string ?? "" },
  ]
}

/// Assigns a pod to a node. The scheduler creates it.
public struct Binding: Kind {
  public var target = ObjectReference()
  public var rest = Fields()
  public init() {}
  public static let resource = Resource("", "v1", "Binding", plural: "bindings", verbs: ["create"])
  public static let schema = Schema<Binding>(
    "Binding", Text("Binds a pod to a node. The scheduler creates it.", "把 Pod 绑定到节点，由调度器创建。")
  ) {
    $0.field("target", \.target, always: true, required: true)
  }
}
