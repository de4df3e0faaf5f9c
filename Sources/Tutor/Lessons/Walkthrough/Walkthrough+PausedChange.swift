import Cluster
import Console
import LessonContent
import Narration
import Pictures
import Simulation
import Timeline

/// Tells pictures and the web page which change a walk has paused at.
///
/// A walk is a step that runs a command and pauses at the events that the lesson names. One event
/// can make several visible changes, and `walkState.position` identifies the event and the change.
extension Walkthrough {
  /// True if the timeline is at the event of a walk's pause.
  var isAtPause: Bool {
    guard currentPause?.event != nil, let stop = walkState.stop else { return false }
    return stop.branch == console.timeline.branchIndex && stop.position.events == console.eventCount
  }

  /// The session as it was before the current walk, if that walk starts automatically.
  package var beforeAutostart: (any Session)? {
    guard currentWalk?.autostarts == true else { return nil }
    var copy: Walkthrough = self
    copy.console = consoleAtStepStart
    copy.phase = .reading
    copy.walkState = WalkState()
    return copy
  }

  package var walkStart: Instant? { currentPause == nil ? nil : walkState.startedAt }

  /// At a walk's pause: its change, and the later changes of the same event, which the learner has
  /// not seen yet.
  package var pausedChange: (change: VisibleChange, unseen: [VisibleChange])? {
    guard isAtPause, let pattern = currentPause?.event else { return nil }
    let changes: [VisibleChange] = console.snapshot.visibleChanges(
      ofEvent: walkState.position.event)
    guard let index = pausedIndex(in: changes, pattern) else { return nil }
    return (changes[index], Array(changes[(index + 1)...]))
  }

  /// The index of the change that the pause is about, among an event's changes; nil if there are
  /// none.
  func pausedIndex(in changes: [VisibleChange], _ pattern: EventPattern) -> Int? {
    // The index is `.max` if the pause matched the event as a whole.
    if changes.indices.contains(walkState.position.change) { return walkState.position.change }
    return changes.firstIndex { pattern.matches($0, console.world) } ?? changes.indices.first
  }
}
