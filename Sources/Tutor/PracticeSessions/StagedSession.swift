import Console
import CourseFormat
import Judging
import Lessons
import Messages
import Scoring
import Simulation
import TranscriptFormat

/// A session that keeps its console and output in a `PracticeContext`, its stage. A line that is
/// neither an answer nor one of the session's commands runs in the stage's world.
package protocol StagedSession: Session {
  var stage: PracticeContext { get set }
  /// Called after a line has finished in the console, so that the session can check its task.
  mutating func judge(after line: String)
}

extension StagedSession {
  package var console: Console { stage.console }
  package var promptConsole: Console { stage.foreground }
  package var pendingWorld: DeferredConsole? { stage.pending }
  package var exit: Int32 { stage.foreground.exit }
  package var isElsewhere: Bool { stage.foreground.isElsewhere }
  package var eventCount: Int { stage.foreground.eventCount }
  package var rounds: Int { stage.foreground.rounds }
  package var sessionSettings: SessionSettings {
    get { stage.sessionSettings }
    set { stage.sessionSettings = newValue }
  }
  package mutating func drainFiles() -> [(path: String, bytes: [UInt8])] {
    stage.drainFiles()
  }

  package mutating func takeSpans() -> [Span] {
    defer { stage.output = [] }
    return stage.output
  }

  package mutating func judge(after line: String) {}

  /// Continues the console's line for at most `limit` events.
  package mutating func advance(events limit: Int) -> Advance {
    let line: String? = stage.running
    let state: Advance = stage.advance(events: limit)
    if let line, stage.running == nil { judge(after: line) }
    return state
  }

  package mutating func supply(file path: String, _ text: String?, problem: String) {
    stage.console.supply(file: path, text, problem: problem)
  }

  package mutating func supply(deferred file: DeferredFile) { stage.console.supply(deferred: file) }

  package mutating func supply(edited text: String?, problem: String) {
    stage.console.supply(edited: text, problem: problem)
  }

  package mutating func endLine(at cutoff: Cutoff?) { stage.console.endLine(at: cutoff) }

  /// Stops the running line, as Ctrl-C does.
  package mutating func interrupt() {
    guard stage.running != nil else { return }
    stage.console.interrupt()
    stage.collect()
    stage.running = nil
  }

  /// Runs a line to completion without access to the disk, and returns its output.
  @discardableResult
  package mutating func type(_ line: String) -> String {
    run(line, readFile: Console.noDisk).map(\.text).joined()
  }

  mutating func listCommands() {
    let lines: String = Self.table.commands.listing(language, columns: sessionSettings.columns)
    stage.page { $0.verbatim(.text, lines) }
  }

  mutating func changeLanguage(_ argument: String) {
    guard let chosen = Language(typed: argument) else {
      return stage.say(.error, Text("Usage: lang en or lang zh-Hans.", "lang en 或 lang zh-Hans。"))
    }
    stage.console.language = chosen
  }
}
