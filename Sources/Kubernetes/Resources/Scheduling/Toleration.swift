import Messages
import Tree

/// Allows a pod to be scheduled on, or to stay on, nodes with a matching taint.
public struct Toleration: Modeled {
  public var key = ""
  public var `operator` = ""
  public var value = ""
  public var effect = ""
  /// How long a NoExecute taint is tolerated before eviction. Nil means forever.
  public var tolerationSeconds: Int64?
  public var rest = Fields()

  public init() {}

  public init(
    key: String = "", operator: String = "", value: String = "", effect: String = "",
    seconds: Int64? = nil
  ) {
    self.key = key
    self.operator = `operator`
    self.value = value
    self.effect = effect
    tolerationSeconds = seconds
  }

  public static let schema = Schema<Toleration>(
    "Toleration",
    Text(
      "Allows a pod to run on nodes with a matching taint. It does not attract the pod to those nodes.",
      "容忍度，允许 Pod 运行在带有匹配污点的节点上，但不保证调度到这些节点。")
  ) {
    $0.field("key", \.key)
    $0.field("operator", \.operator, values: ["Exists", "Equal"], default: "Equal")
    $0.field("value", \.value)
    $0.field("effect", \.effect)
    $0.field("tolerationSeconds", \.tolerationSeconds)
  }

  /// True if this toleration matches the taint (`ToleratesTaint`).
  public func tolerates(_ taint: Taint) -> Bool {
    if !effect.isEmpty, effect != taint.effect { return false }
    if !key.isEmpty, key != taint.key { return false }
    switch `operator` {
    case "", "Equal": return value == taint.value
    case "Exists": return true
    default: return false
    }
  }
}

extension Sequence where Element == Toleration {
  /// True when any of these tolerations tolerates the taint.
  public func tolerate(_ taint: Taint) -> Bool { contains { $0.tolerates(taint) } }
}
