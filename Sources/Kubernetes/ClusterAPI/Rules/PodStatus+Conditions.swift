import Resources

extension PodCondition {
  public init(type: String, status: String, reason: String = "", message: String = "") {
    self.init()
    self.type = type
    self.status = status
    self.reason = reason
    self.message = message
  }

  /// True for the condition types that the kubelet manages (`PodConditionByKubelet`).
  public var isOwnedByKubelet: Bool { Self.kubeletTypes.contains(type) }

  private static let kubeletTypes: [String] = [
    "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
    "PodResizePending", "PodResizeInProgress",
  ]
}

extension PodStatus {
  /// This status from a kubelet, with the stored version of each condition that the kubelet does
  /// not own (`mergePodStatus`).
  public func keepingOthersConditions(of stored: PodStatus) -> PodStatus {
    var merged: PodStatus = self
    for condition in stored.conditions where !condition.isOwnedByKubelet {
      if let index = conditions.firstIndex(where: { $0.type == condition.type }) {
        merged.conditions[index] = condition
      } else {
        merged.conditions.append(condition)
      }
    }
    return merged
  }

  /// Adds or replaces a condition. `lastTransitionTime` changes only if the status does.
  public mutating func set(_ condition: PodCondition, at time: Time) {
    var new = condition
    if let index = conditions.firstIndex(where: { $0.type == condition.type }) {
      new.lastTransitionTime =
        conditions[index].status == condition.status ? conditions[index].lastTransitionTime : time
      conditions[index] = new
    } else {
      new.lastTransitionTime = time
      conditions.append(new)
    }
  }
}
