/// Slow work that changes only the screen, and that a replay may leave out.
package struct ReplayShortcuts: Sendable {
  /// Unless it is nil, the lesson's own `load` commands are counted here instead of run.
  package var omittedLoads: Int?
  /// True if a command does not try whether waiting would solve the task, which only adds advice.
  package var omitsOutlook: Bool = false
}
