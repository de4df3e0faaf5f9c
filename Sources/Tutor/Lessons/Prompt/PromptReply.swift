import Console
import Resources

/// The tutor's reply to a line that is neither a command nor a clear answer.
///
/// The line is not submitted to the session, so it costs nothing and is not recorded.
package enum PromptReply {
  case help([Span])
  /// A likely answer, the question that confirms it, and the reminder to show if it is not meant.
  case suggestion(answer: String, question: Text, reminder: [Span])

  package static let notAnAttempt: Text = AnswerReader.notUnderstood

  /// Returns nil for a line that the session should get.
  init?(to text: String, in session: some GuidedSession, glossary: Glossary) {
    let line = SentenceDetector(text, at: session.promptConsole)
    guard !line.text.isEmpty else { return nil }
    let isSentence: Bool = line.isSentence
    guard isSentence || !line.startsWithCommand else { return nil }
    let isAsking: Bool = isSentence && (line.isQuestion || line.isPlea)
    if let reader = session.openReader {
      if AnswerReader.isShrug(line.text) { return nil }
      // A choice may read like a question, but a free-text answer never does.
      let overrides: Bool = isAsking && (line.isPlea || [.word, .list].contains(reader.form))
      let reading: AnswerReader.Reading = session.reading(line.text)
      if reading.words != nil, !overrides { return nil }
      if !isAsking {
        let isStrict: Bool = reading == .none && !isSentence && line.resemblesCommand
        if !line.hasShellSyntax, let answer = reader.suggestion(for: line.text, isStrict: isStrict)
        {
          self = .suggestion(
            answer: answer, question: reader.confirmationQuestion(for: answer),
            reminder: session.reminder)
          return
        }
        guard isSentence, reading == .none else { return nil }
        if !line.text.narrowed.hasSuffix("?") {
          self = .help(
            session.spans { $0.say(.note, Self.notAnAttempt[$0.language]) } + session.reminder)
          return
        }
      }
    }
    let isOneWord: Bool = !line.text.contains(" ") && session.promptConsole.shellPrompt == nil
    guard isSentence || isOneWord && !line.resemblesCommand else { return nil }
    let terms: [Glossary.Term?] = line.subjects.map { glossary.terms(named: $0).first }
    if !terms.isEmpty, terms.allSatisfy({ $0 != nil }) {
      let entries: [Span] = session.spans { page in
        for term in terms.compactMap(\.self).prefix(3) { page.define(term) }
      }
      self = .help(entries + (session.openReader == nil ? [] : session.reminder))
    } else if isSentence {
      self = .help(session.guidance)
    } else {
      return nil
    }
  }
}

extension Page {
  mutating func define(_ term: Glossary.Term) {
    say(.emphasis, term.heading(in: language))
    say(.text, term.meaning[language])
  }
}
