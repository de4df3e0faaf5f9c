import Console
import Lessons
import Resources
import Transcripts

import struct Cluster.Edit

/// What a `SessionDriver` needs from the place where the learner sits.
@MainActor
protocol FrontEnd {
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
  /// An empty screen for a summary; nil where reports are shown in full.
  func screen(_ language: Language) -> Screen?
  func error(for refusal: OpeningRefusal) -> any Error

  /// - Parameter isConfined: true if the line may read only the start folder and the allowed paths.
  func willRun(_ line: String, in session: any Session, isConfined: Bool)
  func report(progress: String)
  /// A resource limit that the running line has exceeded, which rolls the line back.
  func exceededLimit(_ session: any Session, isRunning: Bool) -> Text?
  func didRun(_ line: String, in session: any Session, reads: [LineRecord.Read])

  /// Keeps an assignment's course from being read.
  func protect(_ course: CourseGuard)
  func read(_ path: String, for session: any Session) -> File
  /// Loads the files that a resumed session has copied but not read yet. It records nothing.
  func reload(_ deferred: DeferredFiles, isConfined: Bool)
  /// Nil leaves the editor open, and the line waits for `SessionDriver.finishEdit`.
  func edit(_ edit: Edit, _ language: Language) -> File?
  /// Nil leaves the question open, and the line waits for `SessionDriver.finishWait`.
  func askToKeepWaiting(_ language: Language) -> Bool?
  /// Returns the files that could not be written. The session reads `wanted` next.
  func write(_ files: [(path: String, bytes: [UInt8])], wanted: String?, _ language: Language)
    -> [(path: String, problem: String)]

  /// Starts or stops the live view, and returns the exit code.
  func setView(isOn: Bool, showing session: any Session) -> Int32
  /// Runs a subcommand of kubestep to its end.
  func open(subcommand: String, _ arguments: [String], _ language: Language)
}

extension FrontEnd {
  var isStateless: Bool { false }
  var isLowPriority: Bool { false }
  func screen(_ language: Language) -> Screen? { nil }
  func exceededLimit(_ session: any Session, isRunning: Bool) -> Text? { nil }
}
