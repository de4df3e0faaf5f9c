import Answers
import Console
import LessonContent
import Messages

/// The tutor's interpretation of a line that is not a command.
///
/// Except for an answer, the line itself is not submitted to the session, so it costs nothing.
package enum PromptReply {
  /// Guidance to show instead of running the line.
  case help([Span])
  /// An attempt to answer that was not understood, with the request to try again.
  case unread([Span])
  /// A line to treat as if it followed `ask`.
  case question
  /// The command that the line means. It is submitted instead of the line, after the note is shown.
  case command(String, note: Text? = nil)
  /// A certain answer, or nil to submit the line as it is.
  case answer(SessionInput.Answer?)
  /// A likely answer: what to submit if the learner confirms it, the confirmation question,
  /// and the reminder to show if they decline.
  case offer(answer: SessionInput.Answer, question: Text, reminder: [Span])

  package static let notAnAttempt: Text = AnswerReader.notUnderstood

  /// Recognizes a question that was typed without `ask`. Returns nil for a line to submit to the
  /// session.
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
