import Cluster
import TranscriptFormat

/// The console's state after `advance`: still running, in need of input, or finished.
package enum Advance: Sendable {
  /// The line is still running. It may have printed output.
  case running
  /// A program needs a file from the real disk. Respond with `supply(file:_:problem:)`.
  case wantsFile(String)
  /// A program needs the learner's real editor. Respond with `supply(edited:problem:)`.
  case wantsEdit(Edit)
  /// A loop has polled for a long time. The next call continues it.
  case longWait(LongWait)
  /// The program exceeded its work budget and was ended. The next call finishes the line.
  case cutOff(Cutoff)
  /// The line is done.
  case finished
}
