import Console
import Resources

/// What the tutor makes of a line that is not a command.
///
/// Except for an answer, the line is not submitted to the session, so it costs nothing and is not recorded.
package enum PromptReply {
  case help([Span])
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
    let isSentence: Bool = line.isSentence
    guard isSentence || !line.startsWithCommand else { return nil }
    if session.openReader != nil, AnswerReader.isShrug(line.text) { return nil }
    let isOneWord: Bool = !line.text.contains(" ") && session.promptConsole.shellPrompt == nil
    guard isSentence || isOneWord && !line.resemblesCommand else { return nil }
    let terms: [Glossary.Term?] = line.subjects.map { glossary.terms(named: $0).first }
    if !terms.isEmpty, terms.allSatisfy({ $0 != nil }) {
      let entries: [Span] = session.spans { page in
        for term in terms.compactMap(\.self).prefix(3) { page.define(term) }
      }
      self = .help(entries + (session.openReader == nil ? [] : session.reminder))
    } else if isSentence {
      let (topics, guidance): ([String], [Span]) = (line.topics, session.guidance)
      var answer: [Span] = session.freeAnswer(about: topics)
      if answer.isEmpty, line.isQuestion, let term = glossary.term(mentionedIn: line.phrase) {
        answer = session.spans { $0.define(term) }
      }
      let apology: [Span] = session.note(
        "I didn't understand that. Ask about a term, or run a command with --help.",
        "我没有理解这句话。可以询问某个术语，或给命令加上 --help。")
      let advice: [Span] = guidance.reversed().prefix { $0.style == .note }.reversed()
      let restates: Bool = topics.isEmpty || line.isPlea && answer.isEmpty || session.mode == .exam
      self = .help(restates ? guidance : (answer.isEmpty ? apology : answer) + advice)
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
