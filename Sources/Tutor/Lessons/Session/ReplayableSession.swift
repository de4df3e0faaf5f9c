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

  /// The wording of the open question's choices, by letter.
  var openChoices: [String: String] { get }
  /// True when a question is open and the line cannot be read as an answer to it.
  func wouldRejectAnswer(_ line: String) -> Bool
  /// The answer that the line would give to the open question; nil if it gives none.
  func answer(in line: String) -> [String]?

}

extension ReplayableSession {
  package func wouldRejectAnswer(_ line: String) -> Bool { false }
  package func answer(in line: String) -> [String]? { nil }
}
