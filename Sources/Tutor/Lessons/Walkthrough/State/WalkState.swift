import Simulation
import Timeline

/// The progress of the current step's walk.
package struct WalkState: Sendable {
  /// The position of a visible change. One event can make several.
  struct Position: Comparable, Sendable {
    /// The event's index in the journal.
    var event: Int
    /// The change's index within the event; `.max` for the event as a whole.
    var change: Int = .max

    static func < (left: Position, right: Position) -> Bool {
      (left.event, left.change) < (right.event, right.change)
    }
  }

  /// A prediction that is judged at the next pause. `words` is nil if the learner skipped it.
  struct Guess: Sendable {
    let pause: Int
    let words: [String]?
    let from: Position
    /// The index in the output at which to insert the verdict: after the answer, and before the
    /// walk's next output.
    let outputIndex: Int
  }

  /// The last pause, or the last event before the walk.
  var position = Position(event: -1)
  var startedAt: Instant = .zero
  /// The lines of the walk's `then` field that have not run yet.
  var remainingLines: [String] = []
  /// Output lines that were shown before the paused command printed them, and must not be repeated.
  var earlyLines: [String] = []
  /// For a walk along a packet's trace, the index of the hop at the last pause.
  var hop: Int = 0
  /// The timeline's position at the last pause, and the position from which its event was searched
  /// for.
  var stop: (branch: Int, position: TimelinePosition, from: Position)?
  /// True until the learner has made the pause's prediction or inspection.
  var isWaiting: Bool = false
  var guess: Guess?
  /// True if a pause was never reached. The step then stays open, so that `reset` restarts it.
  package var hasFailed: Bool = false
  /// The output of the learner's current line, collected while an inspection is pending.
  var output: String = ""
}
