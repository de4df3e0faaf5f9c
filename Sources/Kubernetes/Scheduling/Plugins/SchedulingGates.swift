import Resources

/// Keeps pods out of the queue until their gates are taken away (pkg/scheduler/framework/plugins/schedulinggates).
enum SchedulingGates {
  static let name = "SchedulingGates"

  static func isHeld(_ pod: Object<Pod>) -> Bool { !pod.body.spec.schedulingGates.isEmpty }
}
