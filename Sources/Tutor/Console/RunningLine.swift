import Simulation
import Snapshots
import Timeline
import TranscriptFormat

/// The line that is under way or has just ended, the programs that it left running, and the output still to be printed.
struct RunningLine: Sendable {
  /// The console's current activity.
  enum Activity: Sendable {
    case idle
    /// A line is being tried on a copy, in case it is read-only.
    indirect case looking(Look)
    /// A file has been handed out, and the disk is asked what became of it.
    case saving(Saving)
    /// A program in the foreground.
    case program(Int)
    /// The cluster settles, at the latest at an instant; a breakpoint may stop it before.
    case settling(latest: Instant)
    /// The same past all breakpoints.
    case finishing(latest: Instant)
    /// So many events forward, of as many as were asked for.
    case stepping(left: Int, of: Int)
    /// A long jump in time is in progress; the `Arrival` is printed at its end.
    case travelling(TimelinePosition, Arrival)
  }

  /// The message to print after a jump in time.
  enum Arrival: Sendable {
    /// The position in time.
    case whereabouts
    /// The event that the jump went back to.
    case event
  }

  var activity = Activity.idle
  var pieces: [PrintedText] = []
  var notes = Notes()
  /// How many pieces of the foreground program have been taken.
  var taken = 0
  /// Where the line that is under way began.
  var lineStart = LineStart()
  /// Where a replay ends the line.
  var cutoff: Cutoff?
  /// Programs that run on while the prompt is back, and how many of their pieces have been taken.
  var left: [(pid: Int, taken: Int)] = []
  /// Those of them that would have kept the prompt on a real machine: Ctrl-C at an empty prompt is for the last one.
  var held: [Int] = []
  var exit: Int32 = 0
  var rounds = 0
  /// How many events in a row were nothing but programs at work and their packets.
  var traffic = 0
  /// The activity that `Debugger.pause` suspended, and how much of its output had been taken.
  var paused: (activity: Activity, taken: Int)?
  /// The files that the line under way has read from the disk while it was tried.
  var filesRead: [DiskFile] = []
  /// The program whose output is remembered at its end; held back until then where it is to be marked.
  var recollected: (pid: Int, isHeld: Bool)?
}
