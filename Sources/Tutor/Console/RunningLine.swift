import Simulation
import Snapshots
import Timeline
import TranscriptFormat

/// The state of the current or most recent line, its background programs and its unprinted output.
struct RunningLine: Sendable {
  /// The console's current activity.
  enum Activity: Sendable {
    case idle
    /// A line is being tried on a copy, in case it is read-only.
    indirect case looking(ReadOnlyTrial)
    /// `save` has queued a file for writing, and reads it back to learn the result.
    case saving(Saving)
    /// The process with this ID is in the foreground.
    case program(Int)
    /// The world runs until it settles, reaches `latest` or hits a breakpoint.
    case settling(latest: Instant)
    /// Like `settling`, but breakpoints are ignored.
    case finishing(latest: Instant)
    /// `step` is running, with the number of remaining events and the number requested.
    case stepping(left: Int, of: Int)
    /// A long jump in time is in progress; the `Arrival` is printed at its end.
    case travelling(TimelinePosition, Arrival)
  }

  /// The message to print after a jump in time.
  enum Arrival: Sendable {
    /// The position in time.
    case position
    /// The event that the jump went back to.
    case event
  }

  var activity = Activity.idle
  /// The output that has not been drained yet.
  var pieces: [PrintedText] = []
  var notes = Notes()
  /// How many chunks of the foreground program's output have been copied to `pieces`.
  var taken = 0
  var lineStart = LineStart()
  /// In a replay, the recorded point at which to end the line.
  var cutoff: Cutoff?
  /// The programs that run in the background, each with the number of output chunks already copied.
  var backgroundPrograms: [(pid: Int, taken: Int)] = []
  /// The background programs that would be in the foreground on a real machine. Ctrl-C at an empty
  /// prompt kills the last one.
  var heldJobs: [Int] = []
  var exit: Int32 = 0
  /// How many events and changes of activity the line has taken.
  var rounds = 0
  /// The number of consecutive events that only advanced programs and their packets.
  var consecutiveTrafficEvents = 0
  /// The activity that `Debugger.pause` suspended, with the number of output chunks already copied.
  var paused: (activity: Activity, taken: Int)?
  /// The disk files that the line's trial run read, which the real run reuses.
  var filesRead: [DiskFile] = []
  /// The program whose output is saved when it ends, for comparison with its next run. If `isHeld`,
  /// the output is buffered until then, so that the changed lines can be marked.
  var comparedProcess: (pid: Int, isHeld: Bool)?
}
