/// Slow work that affects only the screen, and that a replay may skip.
package struct ReplayShortcuts: Sendable {
  /// If this is not nil, the `load` commands that the lesson runs by itself are skipped and counted
  /// here.
  package var omittedLoads: Int?
  /// True to skip checking whether waiting would solve the task, which only adds advice.
  package var omitsOutlook: Bool = false
}
