import Resources

extension PodCondition {
  public init(type: String, status: String, reason: String = "", message: String = "") {
    self.init()
    self.type = type
    self.status = status
    self.reason = reason
    self.message = message
  }

  /// `PodConditionByKubelet`.
  public var isOwnedByKubelet: Bool { Self.kubeletTypes.contains(type) }

  private static let kubeletTypes: [String] = [
    "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled",
    "PodResizePending", "PodResizeInProgress",
  ]
}

extension PodStatus {
  /// A kubelet's status with the stored version of the conditions that others own (`mergePodStatus`).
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

  /// Sets a condition; the time of transition moves only when the status does.
  public mutating func set(_ condition: PodCondition, at time: Time) {
    var new = condition
    if let place = conditions.firstIndex(where: { $0.type == condition.type }) {
      new.lastTransitionTime =
        conditions[place].status == condition.status ? conditions[place].lastTransitionTime : time
      conditions[place] = new
    } else {
      new.lastTransitionTime = time
      conditions.append(new)
    }
  }
}
