import Narration
import Resources
import Snapshots
import Timeline

/// The debugger's state between lines: breakpoints, undo and redo, traces and the change cursor.
package struct Debugger: Sendable {
  /// A line that was undone, with the branch and position that `redo` returns to.
  struct Undone: Sendable {
    let branch: Int
    let tip: TimelinePosition
    let line: String
  }

  package internal(set) var stops = Stops()
  /// An extra breakpoint: the event that a lesson waits for.
  package var pause: EventPattern?
  /// The redo stack.
  var undone: [Undone] = []
  /// The aliases and functions from before an `undo`, which survive it. The next line with side
  /// effects copies them into the world.
  var keptDefinitions: (aliases: StringMap, functions: StringMap)?
  /// The earliest position that `undo` can return to, where the learner's own actions begin.
  var undoLimit = TimelinePosition(events: 0, injections: 0)
  /// The packet capture in progress: its file, and whether it belongs to a single line.
  var capture: CaptureRun?
  /// The open packet trace and its current hop.
  @Shared package var traceWalk: TraceWalk? { didSet { listedTrace = nil } }
  /// The packet that the last line listed with `trace --list`, for the live view.
  @Shared var listedTrace: TraceWalk?
  var load = GeneratedLoad()
  /// True when each hop of a trace also shows the packet's bytes.
  var showsTraceBytes = false
  /// True when the learner has moved in time and run only read-only commands since.
  var isAtEvent = false
  var changeCursor: Shared<ChangeCursor>?
  /// `changes` and `rewind` do not go back beyond this point.
  var earliestChange = TimelinePosition(events: 0, injections: 0)
  /// True once `step` or `back` has pointed to `forward` and `rewind`.
  package var hasSuggestedChanges: Bool = false
  /// The last output of `map` for each scope, so that the next one can mark the changes.
  var mapHistory: [MapHistory] = []

  /// The `Shared` wrappers of both traces, which let a snapshot hold them without a copy.
  var sharedTraces: (walk: Shared<TraceWalk?>, listed: Shared<TraceWalk?>) {
    (_traceWalk, _listedTrace)
  }
}
