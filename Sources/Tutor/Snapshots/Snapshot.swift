import Cluster
import Messages
import Narration
import Resources
import Timeline

/// A read-only view of a session, from which every explanation and picture is computed.
///
/// It shares the session's storage, so it is cheap to create. Release it before the session
/// continues, or the next event copies the world.
package struct Snapshot: Sendable {
  package var timeline: Timeline
  package var language: Language
  package let columns: Int
  package let isTerminal: Bool
  /// True for screen readers: diagrams and boxes are replaced with sentences.
  package let isAccessible: Bool
  /// True during a scored task in which the learner has to find a cause.
  package var hidesCauses: Bool
  /// The context, such as the machine, in which the next line would run.
  package let context: ProcessContext
  /// Every line that was typed.
  package let typed: [String]
  /// The last few commands, the latest last.
  package let endedLines: [EndedLine]
  /// The last line's exit status.
  package let exit: Int32
  /// True while a lesson has suspended a line at an event.
  package let isPaused: Bool
  /// True when the learner has moved to an event and done nothing since.
  package let isAtEvent: Bool
  let changeCursor: Shared<ChangeCursor>?
  /// `changes` and `rewind` do not go back beyond this point.
  package let earliestChange: TimelinePosition
  /// What a lesson draws at this point.
  @Shared package var focus: Focus
  /// The packet that is being followed.
  @Shared package var traceWalk: TraceWalk?
  /// The packet that the last line listed with `trace --list`.
  @Shared package var listedTrace: TraceWalk?
  let load: GeneratedLoad

  package init(
    timeline: Timeline, language: Language, columns: Int, isTerminal: Bool, isAccessible: Bool,
    hidesCauses: Bool, context: ProcessContext, typed: [String],
    endedLines: [EndedLine], exit: Int32, isPaused: Bool, isAtEvent: Bool,
    changeCursor: Shared<ChangeCursor>?, earliestChange: TimelinePosition, focus: Shared<Focus>,
    traceWalk: Shared<TraceWalk?>, listedTrace: Shared<TraceWalk?>, load: GeneratedLoad
  ) {
    self.timeline = timeline
    self.language = language
    self.columns = columns
    self.isTerminal = isTerminal
    self.isAccessible = isAccessible
    self.hidesCauses = hidesCauses
    self.context = context
    self.typed = typed
    self.endedLines = endedLines
    self.exit = exit
    self.isPaused = isPaused
    self.isAtEvent = isAtEvent
    self.changeCursor = changeCursor
    self.earliestChange = earliestChange
    _focus = focus
    _traceWalk = traceWalk
    _listedTrace = listedTrace
    self.load = load
  }

  package var world: World { _read { yield timeline.world } }
  package var eventCount: Int { world.journal.count }

  /// True when an event or an injection has happened since an earlier state.
  package func hasMoved(since earlier: Snapshot) -> Bool {
    timeline.position > earlier.timeline.position
  }

  /// A copy whose world is at an earlier position. It replays from the nearest checkpoint.
  package func rewound(to position: TimelinePosition) -> Snapshot {
    var past: Snapshot = self
    past.timeline.go(to: position)
    return past
  }

  /// A copy whose world is just after the n-th event.
  package func rewound(toEvent number: Int) -> Snapshot {
    rewound(to: timeline.position(ofEvent: number))
  }
}

extension NameHashes {
  package init(_ snapshot: Snapshot) { self.init(snapshot.world, isEnabled: snapshot.isTerminal) }
}
