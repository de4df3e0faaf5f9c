import TranscriptFormat

/// The decisions that a transcript stores for each line, and the operations with which a replay
/// makes a session follow them.
package protocol ReplayableSession: ScoredSession {
  /// The number of events that the world has handled.
  var eventCount: Int { get }
  /// The number of `advance` rounds spent on the current line, which records the position of an
  /// interrupt.
  var rounds: Int { get }
  /// Makes the next line stop where its recording did; nil restores the usual work limit.
  mutating func endLine(at cutoff: Cutoff?)

  /// The lesson step that the next input belongs to.
  var stepID: String? { get }
  /// Skips to the step that a recorded input belongs to. Returns false if that step is over or
  /// unknown.
  mutating func skipAhead(to id: String) -> Bool
  /// Takes a lesson's steps in the order that a transcript recorded.
  mutating func follow(_ ids: [String])

  /// The wording of the open question's choices, by letter.
  var openChoices: [String: String] { get }
  /// True when a question is open and the line cannot be read as an answer to it.
  func wouldRejectAnswer(_ line: String) -> Bool
  /// The answer that the line would give to the open question; nil if it gives none.
  func answer(in line: String) -> [String]?
  var isPredictingAtPause: Bool { get }
  /// True if the course content anticipates the line, which led from `earlier` to this state. Copy
  /// detection ignores such lines.
  func anticipates(_ line: String, after earlier: any Session) -> Bool

  /// The work that a replay skips; nil for a session that has none to skip.
  var shortcuts: ReplayShortcuts? { get set }
  /// Ignores the commands of every other exam task, which makes a replay of one task fast.
  mutating func skipTasks(except index: Int)
}

extension ReplayableSession {
  package var stepID: String? { nil }
  package mutating func skipAhead(to id: String) -> Bool { true }
  package mutating func follow(_ ids: [String]) {}
  package func wouldRejectAnswer(_ line: String) -> Bool { false }
  package func answer(in line: String) -> [String]? { nil }
  package var isPredictingAtPause: Bool { false }
  package func anticipates(_ line: String, after earlier: any Session) -> Bool { false }
  package var shortcuts: ReplayShortcuts? {
    get { nil }
    set {}
  }
  package mutating func skipTasks(except index: Int) {}
}
