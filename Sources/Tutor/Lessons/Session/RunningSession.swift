import Cluster
import Console
import Judging
import LessonContent
import Messages
import Scoring
import Simulation

/// Runs an input line to completion.
///
/// A caller submits a line, and then calls `advance` until it returns `finished`. In between, it
/// supplies the files and edits that the line asks for.
package protocol RunningSession: Sendable {
  var mode: SessionMode { get }
  var sessionSettings: SessionSettings { get set }
  /// The console that commands run in. Accessing it builds the world if that is still pending.
  var console: Console { get }
  /// A console that has the command names and the current prompt. Accessing it need not build the
  /// world.
  var promptConsole: Console { get }
  /// The world that can be built in the background while the learner reads.
  var pendingWorld: DeferredConsole? { get }
  var course: Course? { get }
  /// The prompt text before the cursor.
  var prompt: String { get }

  mutating func submit(_ line: String)
  /// Answers the open question. Call it only with an answer that the session has just read.
  mutating func submit(answer: SessionInput.Answer)
  /// Continues the submitted line for at most `limit` events.
  mutating func advance(events limit: Int) -> Advance
  /// Answers `wantsFile` with the file's text, or with nil and an error message.
  mutating func supply(file path: String, _ text: String?, problem: String)
  /// Answers `wantsFile` with a file whose content is recorded only when it is read.
  mutating func supply(deferred file: DeferredFile)
  /// Answers `wantsEdit`. A nil text with an empty problem means that there is no editor.
  mutating func supply(edited text: String?, problem: String)
  mutating func interrupt()
  /// Returns the output since the last call.
  mutating func takeSpans() -> [Span]
  /// Returns the files that programs have finished writing since the last call, for the caller to
  /// save.
  mutating func drainFiles() -> [(path: String, bytes: [UInt8])]
  /// The exit status of the last line.
  var exit: Int32 { get }
  var isOver: Bool { get }
}

extension RunningSession {
  package var promptConsole: Console { console }
  package var pendingWorld: DeferredConsole? { nil }
  package var isOver: Bool { false }

  package var language: Language { sessionSettings.language }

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
