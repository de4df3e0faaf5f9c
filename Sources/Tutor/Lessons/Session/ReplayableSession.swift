import TranscriptFormat

/// What a transcript stores about each line, and how a replay returns a session to that course.
package protocol ReplayableSession: ScoredSession {
  /// How many events have happened.
  var eventCount: Int { get }
  /// The number of `advance` rounds spent on the current line; it fixes the position of an interrupt.
  var rounds: Int { get }
  /// Makes the next line end where its recording did.
  mutating func endLine(at cutoff: Cutoff?)

  /// The lesson step that the next input belongs to.
  var stepID: String? { get }
  /// Moves on to the step that a recorded input belongs to; false if it is over or unknown.
  mutating func skipAhead(to id: String) -> Bool
  /// Takes the steps that a transcript took.
  mutating func follow(_ ids: [String])

  /// The wording of the open question's choices, by letter.
  var openChoices: [String: String] { get }
  /// True when a question is open and the line cannot be read as an answer to it.
  func wouldRejectAnswer(_ line: String) -> Bool
  /// The answer that the line would give to the open question; nil when it gives none.
  func answer(in line: String) -> [String]?
  var isPredictingAtPause: Bool { get }
  /// True if the content expects the line that led here from an earlier state of this session.
  func anticipates(_ line: String, after earlier: any Session) -> Bool

  /// The work that a replay leaves out; nil for a session that has none to leave out.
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
