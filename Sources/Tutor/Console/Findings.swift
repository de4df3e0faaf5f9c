import Why

/// What `why` and a task's checks know besides the world.
package struct Findings: Sendable {
  /// The cause that `why` last gave.
  var givenCause: GivenCause?
  /// Set while a `why` in an open task runs.
  package var unmetGoal: UnmetGoal?
  /// The API reads of the step's commands that returned an object, such as `pods?labelSelector=env` or `nodes/a/proxy`.
  package var fetched: Set<String> = []
}
