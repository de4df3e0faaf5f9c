import Console
import CourseFormat
import Judging
import Lessons
import Messages
import Scoring
import Simulation
import TranscriptFormat

/// A session on a stage: lines that are no words of its own go to the world that is shown.
package protocol StagedSession: Session {
  var stage: PracticeContext { get set }
  /// A line of the console's is done.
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
  package var surroundings: SessionSettings {
    get { stage.surroundings }
    set { stage.surroundings = newValue }
  }
  package mutating func drainFiles() -> [(path: String, bytes: [UInt8])] {
    stage.drainFiles()
  }

  package mutating func takeSpans() -> [Span] {
    defer { stage.pieces = [] }
    return stage.pieces
  }

  package mutating func judge(after line: String) {}

  /// Carries on with the console's line, for so many events at most.
  package mutating func advance(events limit: Int) -> Advance {
    let line: String? = stage.running
    let reached: Advance = stage.advance(events: limit)
    if let line, stage.running == nil { judge(after: line) }
    return reached
  }

  package mutating func supply(file path: String, _ text: String?, problem: String) {
    stage.console.supply(file: path, text, problem: problem)
  }

  package mutating func supply(deferred file: DeferredFile) { stage.console.supply(deferred: file) }

  package mutating func supply(edited text: String?, problem: String) {
    stage.console.supply(edited: text, problem: problem)
  }

  package mutating func endLine(at cutoff: Cutoff?) { stage.console.endLine(at: cutoff) }

  /// Ctrl-C.
  package mutating func interrupt() {
    guard stage.running != nil else { return }
    stage.console.interrupt()
    stage.collect()
    stage.running = nil
  }

  /// Types a line to its end; gives back what it prints. Files of the disk are out of reach.
  @discardableResult
  package mutating func type(_ line: String) -> String {
    run(line, readFile: Console.noDisk).map(\.text).joined()
  }

  mutating func listCommands() {
    let lines: String = Self.table.commands.listing(language, columns: surroundings.columns)
    stage.page { $0.verbatim(.text, lines) }
  }

  mutating func changeLanguage(_ argument: String) {
    guard let chosen = Language(typed: argument) else {
      return stage.say(.error, Text("Usage: lang en or lang zh-Hans.", "lang en 或 lang zh-Hans。"))
    }
    stage.console.language = chosen
  }
}
