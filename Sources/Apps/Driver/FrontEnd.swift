import DiskReading
import Lessons
import Messages

import struct Cluster.Edit

/// The I/O that a `SessionDriver` needs. The terminal and the browser each implement it.
@MainActor
package protocol FrontEnd {
  /// A file's text, or nil with an error message.
  typealias File = (text: String?, problem: String)

  /// True when a person is typing, who can answer a question, edit a file and interrupt a line.
  var isInteractive: Bool { get }
  /// True if a session can be dropped between inputs, so that only its transcript keeps it.
  var isStateless: Bool { get }
  var columns: Int { get }
  /// True while the session's work should yield the CPU to other processes.
  var isLowPriority: Bool { get }
  /// True from Ctrl-C until `takeInterrupt`.
  var isInterrupted: Bool { get }
  func takeInterrupt() -> Bool
  func show(_ span: Span)
  /// Returns an empty screen for a summary, or nil if this front end shows reports in full.
  func screen(_ language: Language) -> Screen?
  func error(for refusal: OpeningRefusal) -> any Error

  func willRun(_ line: String, in session: any Session)
  func report(progress: String)
  /// A resource limit that the running line has exceeded, which rolls the line back.
  func exceededLimit(_ session: any Session, isRunning: Bool) -> Text?
  func didRun(_ line: String, in session: any Session)

  var fileSource: FileSource { get }
  /// Shows a notice about files that were read or left out. It is not recorded.
  func announce(_ notice: String)
  /// Opens an editor and returns its result. If this returns nil, the editor is still open, and the
  /// line waits for `SessionDriver.finishEdit`.
  func edit(_ edit: Edit, in drafts: EditorDrafts, _ language: Language) -> File?
  /// Returns the reply to a question. If this returns nil, the reply comes later, and the line waits
  /// for `SessionDriver.finishPause`.
  func ask(_ pause: Pause, _ language: Language) -> Bool?
  /// Creates a file on the learner's disk, and returns nil on success.
  func write(_ bytes: [UInt8], to path: String, _ language: Language) -> WriteFailure?

  /// Starts or stops the live view, and returns the exit code.
  func setView(isOn: Bool, showing session: any Session) -> Int32
  /// Runs a subcommand of kubestep to its end.
  func open(subcommand: String, _ arguments: [String], _ language: Language)
}

extension FrontEnd {
  package var isStateless: Bool { false }
  package var isLowPriority: Bool { false }
  package func screen(_ language: Language) -> Screen? { nil }
  package func exceededLimit(_ session: any Session, isRunning: Bool) -> Text? { nil }
}
