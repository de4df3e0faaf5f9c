import Answers
import Console
import LessonContent
import Messages

/// What the tutor makes of a line that is not a command.
///
/// Except for an answer, the line is not submitted to the session, so it costs nothing.
package enum PromptReply {
  case help([Span])
  /// An attempt to answer that was not understood, with the request to try again.
  case unread([Span])
  /// A line to treat as if it followed `ask`.
  case question
  /// The command that the line means, which is submitted in its place after the note.
  case command(String, note: Text? = nil)
  /// A certain answer, with the input that it stands for unless it is literal.
  case answer(String?)
  /// The input for a likely answer, the question that offers it, and the reminder to show if it is not meant.
  case offer(input: String, question: Text, reminder: [Span])

  package static let notAnAttempt: Text = AnswerReader.notUnderstood

  /// Returns nil for a line that the session should get.
  init?(to text: String, in session: some GuidedSession, glossary: Glossary) {
    let line = SentenceDetector(text, at: session.promptConsole)
    guard !line.text.isEmpty else { return nil }
    let isSentence: Bool = line.isSentence || session.openReader == nil && line.isSearchPhrase
    guard isSentence || !line.startsWithCommand else { return nil }
    if session.openReader != nil, AnswerReader.isShrug(line.text) { return nil }
    if !isSentence {
      guard session.promptConsole.shellPrompt == nil, !line.resemblesCommand,
        line.isErrorMessage
          || line.latinWords.count <= 3 && !glossary.terms(named: line.text).isEmpty
      else { return nil }
    }
    self = .question
  }
}

extension Page {
  mutating func define(_ term: Glossary.Term) {
    say(.emphasis, term.heading(in: language))
    say(.text, term.meaning[language])
  }
}
