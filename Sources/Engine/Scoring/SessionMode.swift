/// The kind of a session. A review is a quiz. The raw values are stored in transcripts.
package enum SessionMode: String, Codable, Sendable {
  case sandbox, lesson, quiz, interview, exam

  /// True if only what a real cluster offers is available: no debugger, live view or outside files.
  package var isRestricted: Bool { self == .exam }
  /// True if an answer may be a sentence that begins with the name of a command.
  package var takesSentences: Bool { self == .quiz || self == .interview }
}
