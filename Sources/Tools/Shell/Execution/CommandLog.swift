import Synchronization

/// Records how lines end, including failures that a pipeline or a substitution hides from the exit code.
///
/// Recording cannot change a result, because the simulator never reads the log.
package final class CommandLog: Sendable {
  /// A simple command with a nonzero exit code.
  package struct Failure: Hashable, Sendable {
    package let words: [String]
    package let exit: Int32
    /// True in the condition of `if` or a loop, after `!`, and before `&&` or `||`.
    package let isTested: Bool
    /// Like `isTested`, but false before an `&&` that has no `||` after it and no loop to retry it.
    package let isAnticipated: Bool
  }

  package struct Line: Sendable {
    package var text: String
    package var exit: Int32 = 0
    package var output: String = ""
    package var errors: String = ""
    /// True if the line ran on a copy of the world, for a check or to fill in a lesson's text.
    package var isCheck: Bool = false
    /// The HTTP status and the object's name of each API request that failed.
    package var rejections: [(code: Int, name: String)] = []
    /// Inner commands come before those that run them.
    package var failures: [Failure] = []
    /// The first line of the input that `wc` read.
    package var firstCountedLine: String?
  }

  private struct State {
    var textsByProcess: [Int: String] = [:]
    var running: [String: Line] = [:]
    var ended: [Line] = []
  }

  @TaskLocal package static var current: CommandLog?

  private let state = Mutex<State>(State())

  /// The lines that end during `body`, in order.
  package static func record(_ body: () -> Void) -> [Line] {
    let log = CommandLog()
    $current.withValue(log, operation: body)
    return log.state.withLock { $0.ended }
  }

  /// The lines that run during `body`, followed by the background jobs and the lines that have not
  /// ended. Those have only their text and their failures.
  package static func recordWithJobs(_ body: () -> Void) -> [Line] {
    let log = CommandLog()
    $current.withValue(log, operation: body)
    return log.state.withLock { $0.ended + $0.running.values.sorted { $0.text < $1.text } }
  }

  /// - Parameter typed: the line as it was typed, if the console has rewritten it for the shell.
  package func begin(_ text: String, typed: String? = nil) {
    state.withLock { $0.running[text] = Line(text: typed ?? $0.running[text]?.text ?? text) }
  }

  package func end(_ text: String, _ complete: (inout Line) -> Void) {
    var line: Line = state.withLock { $0.running.removeValue(forKey: text) } ?? Line(text: text)
    complete(&line)
    state.withLock { [line] in $0.ended.append(line) }
  }

  /// Associates a process with its command line. Every run of the process must call this, because
  /// copies of a world reuse process IDs.
  func resume(_ text: String, process: Int) {
    state.withLock { $0.textsByProcess[process] = text }
  }

  func add(_ failure: Failure, process: Int) {
    // A process that resumes replays its earlier commands.
    update(process) { if !$0.failures.contains(failure) { $0.failures.append(failure) } }
  }

  func addCounted(_ input: String, process: Int) {
    update(process) { $0.firstCountedLine = String(input.prefix { $0 != "\n" }) }
  }

  private func update(_ process: Int, _ change: @Sendable (inout Line) -> Void) {
    state.withLock { state in
      guard let text = state.textsByProcess[process] else { return }
      change(&state.running[text, default: Line(text: text)])
    }
  }
}
