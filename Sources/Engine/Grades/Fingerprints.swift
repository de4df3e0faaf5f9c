import Hashing
import TranscriptFormat

/// Digests for recognizing copied work. Neither depends on the learner's ID.
package struct Fingerprints: Hashable, Codable, Sendable {
  /// A digest of the start time, the seed, and every input with its time to the millisecond.
  package var recording: String = ""
  /// A digest of every input's text. It is empty unless at least two inputs are the student's own
  /// mistakes, because honest students often type exactly what a lesson suggests.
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
