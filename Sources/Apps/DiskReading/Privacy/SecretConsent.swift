import TranscriptFormat

/// Decides which likely secrets may enter a session's transcript.
package struct SecretConsent {
  package enum Rule {
    /// Nothing is recorded.
    case allow
    /// A person is typing.
    case ask
    /// A script is recorded.
    case refuse
  }

  /// A file that may hold secrets.
  package struct Secret: Hashable {
    /// As the command spells it.
    package let path: String
    /// With symbolic links resolved.
    let real: String
  }

  var rule: Rule = .allow
  /// By resolved path.
  private var answers: [String: Bool] = [:]
  /// The texts that a resumed transcript already holds, by path.
  private var recorded: [String: String] = [:]

  /// Returns nil if the learner must be asked.
  func allows(_ secret: Secret, holding text: String) -> Bool? {
    if rule == .allow || recorded[secret.path] == text { return true }
    return rule == .refuse ? false : answers[secret.real]
  }

  mutating func answer(_ secret: Secret, isAllowed: Bool) { answers[secret.real] = isAllowed }

  mutating func resume(_ transcript: Transcript) {
    for line in transcript.lines {
      for file in line.record.files where file.text != nil { recorded[file.path] = file.text }
      for read in line.record.reads {
        if case .whole(let text) = read.access { recorded[read.path] = text }
      }
    }
  }
}
