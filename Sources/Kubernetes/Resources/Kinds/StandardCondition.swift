import Tree

/// A condition in the standard form that newer kinds share (`metav1.Condition`).
public struct StandardCondition: Modeled {
  public var type = ""
  public var status = ""
  public var observedGeneration: Int64 = 0
  public var lastTransitionTime: Time?
  public var reason = ""
  public var message = ""
  public var rest = Fields()

  public init() {}
  public init(
    _ type: String, _ status: String, _ reason: String, _ message: String = "", at time: Time?,
    generation: Int64 = 0
  ) {
    self.type = type
    self.status = status
    self.reason = reason
    self.message = message
    lastTransitionTime = time
    observedGeneration = generation
  }

  public static let schema = Schema<StandardCondition>("Condition") {
    $0.field("type", \.type, always: true, required: true)
    $0.field("status", \.status, always: true, required: true)
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("lastTransitionTime", \.lastTransitionTime, always: true, required: true)
    $0.field("reason", \.reason, always: true, required: true)
    $0.field("message", \.message, always: true, required: true)
  }
}

extension Array where Element == StandardCondition {
  /// Adds or replaces a condition. `lastTransitionTime` changes only if the status does.
  public mutating func set(_ condition: StandardCondition) {
    guard let index = firstIndex(where: { $0.type == condition.type }) else {
      return append(condition)
    }
    var new = condition
    if self[index].status == condition.status {
      new.lastTransitionTime = self[index].lastTransitionTime
    }
    self[index] = new
  }
}
