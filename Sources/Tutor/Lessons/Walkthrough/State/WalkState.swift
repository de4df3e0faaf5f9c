import Simulation
import Timeline

/// How far the current step's walk has come.
package struct WalkState: Sendable {
  /// A position among changes: one event can make several.
  struct Position: Comparable, Sendable {
    /// The event's index in the journal.
    var event: Int
    var change: Int = .max

    static func < (left: Position, right: Position) -> Bool {
      (left.event, left.change) < (right.event, right.change)
    }
  }

  /// A prediction that waits for the next pause; `words` is nil if the learner skipped it.
  struct Guess: Sendable {
    let pause: Int
    let words: [String]?
    let from: Position
    /// Where in the output the verdict belongs: after the answer, before what the walk prints next.
    let outputIndex: Int
  }

  /// The last pause, or the last event before the walk.
  var position = Position(event: -1)
  var startedAt: Instant = .zero
  /// The lines of `then` that have not run yet.
  var remainingLines: [String] = []
  /// Output that was shown before the paused command printed it.
  var earlyLines: [String] = []
  /// The place in its trace of the last pause.
  var hop: Int = 0
  /// Where time stood at the last pause, and from where on its event was looked for.
  var stop: (branch: Int, place: TimelinePosition, from: Position)?
  /// True until the learner has made the pause's prediction or inspection.
  var isWaiting: Bool = false
  var guess: Guess?
  /// True if a pause was never reached. The step then stays open, so that `reset` restarts it.
  package var hasFailed: Bool = false
  /// What the learner's line has printed, while an inspection waits.
  var output: String = ""
}
