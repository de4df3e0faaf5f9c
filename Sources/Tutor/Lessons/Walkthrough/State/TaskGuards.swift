import Judging
import Resources
import Timeline

/// The shared guards of the current task, and the violations found when its goals were last met.
package struct TaskGuards: Sendable {
  /// Nil if the step has none.
  package let shared: SharedGuards?
  private(set) var violations: [GuardViolation] = []
  /// The position at which the guards were tested. It is cleared by a rewind, because another
  /// branch can reach the same position.
  @Shared private var testedPosition: TimelinePosition?

  init(_ shared: SharedGuards? = nil) { self.shared = shared }

  /// Adds the violations to a judgment whose goals are met, and remembers them.
  mutating func test(_ judgment: inout Judgment, at position: TimelinePosition) {
    if judgment.isSolved { shared?.apply(to: &judgment) }
    violations = judgment.violations
    testedPosition = position
  }

  /// True if a guard failed at this position, so that a read-only line needs no new test.
  func areViolated(at position: TimelinePosition) -> Bool {
    !violations.isEmpty && testedPosition == position
  }

  mutating func timelineWasRewound() { testedPosition = nil }

  mutating func worldWasReplaced() { violations = [] }
}
