import Cluster
import TranscriptFormat

/// The console's state after `advance`: still running, in need of input, or finished.
package enum Advance: Sendable {
  /// There is more to do; output may have come.
  case running
  /// A program wants a file of the disk.
  case wantsFile(String)
  /// A program wants a text edited by the learner's own editor.
  case wantsEdit(Edit)
  /// A loop has polled for a long time. The next call continues it.
  case longWait(LongWait)
  /// The program was ended for its work. The next call finishes the line.
  case cutOff(Cutoff)
  /// The line is done.
  case finished
}
