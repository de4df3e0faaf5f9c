import Hashing
import TranscriptFormat

/// Digests by which copied work is recognized. Neither depends on the learner's ID.
package struct Fingerprints: Hashable, Sendable {
  /// The start time and seed, and every input with its time to the millisecond.
  package var recording: String = ""
  /// Every input. Empty unless two are mistakes of the student's own, since whatever a lesson
  /// invites is often identical.
  package var mistakes: String = ""

  package init() {}

  package init(_ transcript: Transcript, profile: InputProfile = InputProfile()) {
    let records = transcript.lines.map(\.record)
    guard !records.isEmpty else { return }
    let digest = { (parts: [String]) in
      String(SHA256.hex(of: parts.joined(separator: "\0")).prefix(15))
    }
    recording = digest(
      ["\(transcript.header.timestamp) \(transcript.start?.seed ?? 0)"]
        + records.map { "\($0.time) \($0.line)" })
    if profile.mistakes.count >= 2 { mistakes = digest(records.map(\.line).filter { !$0.isEmpty }) }
  }
}
