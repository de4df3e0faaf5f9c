import Resources

/// Keeps a pod out of the active queue until its scheduling gates are removed
/// (pkg/scheduler/framework/plugins/schedulinggates).
enum SchedulingGates {
  static let name = "SchedulingGates"

  static func isHeld(_ pod: Object<Pod>) -> Bool { !pod.body.spec.schedulingGates.isEmpty }
}
