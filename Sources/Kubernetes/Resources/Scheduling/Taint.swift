import Messages
import Tree

/// Keeps pods away from a node unless they tolerate it.
public struct Taint: Modeled {
  public var key = ""
  public var value = ""
  public var effect = ""
  public var timeAdded: Time?
  public var rest = Fields()

  public init() {}

  public init(key: String, value: String = "", effect: String) {
    self.key = key
    self.value = value
    self.effect = effect
  }

  public static let schema = Schema<Taint>(
    "Taint", Text("Repels pods from a node unless they tolerate it.", "污点，使节点排斥不容忍该污点的 Pod。")
  ) {
    $0.field("key", \.key, always: true, required: true)
    $0.field("value", \.value)
    $0.field(
      "effect", \.effect, always: true, required: true,
      values: ["NoSchedule", "PreferNoSchedule", "NoExecute"])
    $0.field("timeAdded", \.timeAdded)
  }

  /// `key=value:effect`, as `kubectl describe node` prints it.
  public var text: String {
    (value.isEmpty ? key : key + "=" + value) + (effect.isEmpty ? "" : ":" + effect)
  }
}
