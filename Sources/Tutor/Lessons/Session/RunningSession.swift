import Cluster
import Console
import Judging
import LessonContent
import Messages
import Scoring
import Simulation

/// Takes a line and runs it to its end, with the files and edits that it asks for.
package protocol RunningSession: Sendable {
  var mode: SessionMode { get }
  var surroundings: SessionSettings { get set }
  /// The console that commands run in. Using it builds a pending world.
  var console: Console { get }
  /// The console that knows the command names and the current prompt.
  var promptConsole: Console { get }
  /// The world that can be built in the background while the learner reads.
  var pendingWorld: DeferredConsole? { get }
  var course: Course? { get }
  /// The prompt text before the cursor.
  var prompt: String { get }

  /// Says how long the session has lasted, in milliseconds, when it asks for a line and when it gets one: for what has a
  /// time limit.
  mutating func pass(to time: Int64)
  /// Raises an exam's time limit. It never falls.
  mutating func extend(toMinutes limit: Int)
  mutating func submit(_ line: String)
  mutating func advance(events limit: Int) -> Advance
  mutating func supply(file path: String, _ text: String?, problem: String)
  /// Answers `wantsFile` with a file whose content is recorded only when it is read.
  mutating func supply(deferred file: DeferredFile)
  /// Answers `wantsEdit`; nil without a problem where there is no editor.
  mutating func supply(edited text: String?, problem: String)
  mutating func interrupt()
  /// Returns the output since the last call.
  mutating func takeSpans() -> [Span]
  /// The files that were finished since the last call, for whoever may write the disk.
  mutating func drainFiles() -> [(path: String, bytes: [UInt8])]
  /// The exit status of the last line.
  var exit: Int32 { get }
  var isOver: Bool { get }
  var isOutOfTime: Bool { get }
}

extension RunningSession {
  package var promptConsole: Console { console }
  package var pendingWorld: DeferredConsole? { nil }
  package mutating func pass(to time: Int64) {}
  package mutating func extend(toMinutes limit: Int) {}
  package var isOver: Bool { false }
  package var isOutOfTime: Bool { false }

  package var language: Language { surroundings.language }

  /// Returns the output since the last call, without its styles.
  package mutating func takeText() -> String { takeSpans().map(\.text).joined() }

  /// Runs a line to its end, with no editor, and returns its output.
  package mutating func run(
    _ line: String, readFile: (String) -> (text: String?, problem: String)
  ) -> [Span] {
    submit(line)
    while true {
      switch advance(events: 2_000) {
      case .running, .longWait, .cutOff: continue
      case .finished: return takeSpans()
      case .wantsFile(let path):
        let found: (text: String?, problem: String) = readFile(path)
        supply(file: path, found.text, problem: found.problem)
      case .wantsEdit: supply(edited: nil, problem: "")
      }
    }
  }
}
