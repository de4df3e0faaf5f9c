import Narration
import Resources
import Snapshots
import Timeline

/// What the debugger keeps between lines: where time stops, what can be undone, and what the learner is looking at.
package struct Debugger: Sendable {
  /// A line that was undone, with the place to go on to.
  struct Undone: Sendable {
    let branch: Int
    let tip: TimelinePosition
    let line: String
  }

  package internal(set) var stops = Stops()
  /// An extra breakpoint: the event that a lesson waits for.
  package var pause: EventPattern?
  var undone: [Undone] = []
  /// The aliases and functions from before an `undo`, until a line that acts takes them into the world.
  var keptDefinitions: (aliases: StringMap, functions: StringMap)?
  /// The start of the learner's own actions: `undo` takes back nothing before it.
  var ground = TimelinePosition(events: 0, injections: 0)
  /// The packet capture in progress: its file, and whether it belongs to a single line.
  var capture: CaptureRun?
  /// The packet that is being followed, and how far the learner has got.
  @Shared package var traceWalk: TraceWalk? { didSet { listedTrace = nil } }
  /// The packet that the last line listed with `trace --list`, for the live view.
  @Shared var listedTrace: TraceWalk?
  var load = GeneratedLoad()
  /// True when each hop of a trace also shows the packet's bytes.
  var showsTraceBytes = false
  /// True when the learner has moved to an event, forward or back, and done nothing since.
  var isAtEvent = false
  var changeCursor: Shared<ChangeCursor>?
  /// `changes` and `rewind` do not go back beyond this point.
  var earliestChange = TimelinePosition(events: 0, injections: 0)
  /// True once `step` or `back` has pointed to `forward` and `rewind`.
  package var hasSuggestedChanges: Bool = false
  /// The maps as they were last seen.
  var glances: [Glance] = []

  /// The boxes of both traces, which a snapshot shares without a copy.
  var sharedTraces: (walk: Shared<TraceWalk?>, listed: Shared<TraceWalk?>) {
    (_traceWalk, _listedTrace)
  }
}
