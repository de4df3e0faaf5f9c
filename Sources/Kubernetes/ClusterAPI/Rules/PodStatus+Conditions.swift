import Resources

extension PodCondition {
  public init(type: String, status: String, reason: String = "", message: String = "") {
    self.init()
    self.type = type
    self.status = status
    self.reason = reason
    self.message = message
  }
}

extension PodStatus {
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
