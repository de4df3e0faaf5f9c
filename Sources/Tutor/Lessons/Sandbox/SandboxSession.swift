import Cluster
import Console
import Files
import LessonContent
import Messages
import Resources
import Scoring
import Simulation
import Snapshots
import TranscriptFormat

/// The sandbox: a console, and the incidents that the learner starts in it.
///
/// Every line goes to the console, except those that `SandboxSession+Incidents.swift` handles.
package struct SandboxSession: GuidedSession {
  package static let table = CommandTable<SandboxSession>(
    Console.table.rows.map { .init($0.command, driver: $0.driver) })

  package internal(set) var console: Console
  @Shared var incidents = IncidentState()
  /// The tutor's output, which follows the console's.
  var pendingSpans: [Span] = []

  package init(_ console: Console) { self.console = console }

  package mutating func submit(_ line: String) {
    if !takeIncidentCommand(line) { console.submit(line) }
  }

  package mutating func advance(events limit: Int) -> Advance {
    incidents.awaitsFaults ? .wantsFile(DocsRequest.faults) : console.advance(events: limit)
  }

  package mutating func supply(file path: String, _ text: String?, problem: String) {
    guard incidents.awaitsFaults else { return console.supply(file: path, text, problem: problem) }
    supply(faults: text, problem: problem)
  }

  package mutating func interrupt() {
    incidents.awaitsFaults = false
    console.interrupt()
  }

  package mutating func takeSpans() -> [Span] {
    defer { pendingSpans = [] }
    return console.takeSpans() + pendingSpans
  }

  package var hasActed: Bool { hiddenSetups > 0 || console.hasActed }

  // MARK: As in the console

  package var mode: SessionMode { .sandbox }
  package var course: Course? { nil }
  package var sessionSettings: SessionSettings {
    get { console.sessionSettings }
    set { console.sessionSettings = newValue }
  }
  package var prompt: String { console.prompt }
  package var shortPrompt: String { console.shortPrompt }
  package var exit: Int32 { console.exit }
  package var eventCount: Int { console.eventCount }
  package var rounds: Int { console.rounds }
  package var isElsewhere: Bool { console.isElsewhere }
  package var isLookingBack: Bool { console.isLookingBack }
  package var lineForInterrupt: String? { console.lineForInterrupt }
  package var suggestionScope: SuggestionScope { console.suggestionScope }

  package func isWhole(_ line: String) -> Bool { console.isWhole(line) }
  package func submit(answer: SessionInput.Answer) { console.submit(answer: answer) }
  package mutating func endLine(at cutoff: Cutoff?) { console.endLine(at: cutoff) }
  package mutating func supply(deferred file: DeferredFile) { console.supply(deferred: file) }
  package mutating func supply(edited text: String?, problem: String) {
    console.supply(edited: text, problem: problem)
  }
  package mutating func drainFiles() -> [(path: String, bytes: [UInt8])] { console.drainFiles() }
}
