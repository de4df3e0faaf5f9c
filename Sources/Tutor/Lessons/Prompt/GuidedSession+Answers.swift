import Answers
import Scoring

/// Decides what to do with a line that is typed while a question is open, before it costs an
/// attempt.
///
/// An `AnswerReader` parses the line against the question's form and choices.
/// `SentenceDetector` tells sentences from commands.
extension GuidedSession {
  /// Interprets a line as a possible answer.
  package func reading(_ line: String) -> AnswerReader.Reading {
    reader(for: line).map { reading(line, by: $0) } ?? .none
  }

  /// Decides whether a line is scored as an answer, offered for confirmation, or asked again.
  /// Returns nil for a command, a question to the tutor, or "I don't know".
  ///
  /// This runs before the session receives the line. The transcript records the interpreted answer,
  /// so a replay does not need to interpret the words again.
  func reply(toAnswer text: String) -> PromptReply? {
    guard !text.isEmpty, isListening, openReader != nil, let reader = reader(for: text) else {
      return nil
    }
    let reading: AnswerReader.Reading = reading(text, by: reader)
    let line = SentenceDetector(text, at: promptConsole)
    let hasAnswerVerb: Bool = AnswerReader.afterAnswerVerb(text.narrowed) != nil
    let isFreeText: Bool = [.word, .list].contains(reader.form)
    let isAsking: Bool =
      !hasAnswerVerb && line.isSentence
      && (line.isPlea || (isFreeText ? line.isQuestion : line.isQuestionAtQuestion))
    // A choice may read like a question, but a free-text answer never does.
    if let answer = reading.words,
      !(isAsking && (line.isPlea || isFreeText))
    {
      // An answer that was inferred from other words is confirmed first, or retyped if it is a number.
      if reading == .reworded(answer), sessionSettings.isInteractive {
        return reader.form == .number ? .unread(retryAdvice(after: text)) : offer(answer, reader)
      }
      let isLiteral: Bool =
        AnswerReader.isLiteral(text, answer) || text == reader.form.written(answer)
      return .answer(
        isLiteral ? nil : SessionInput.Answer(words: answer, text: reader.input(for: answer)))
    }
    // The line is no certain answer. If it was still an attempt, offer a likely one or ask again.
    guard !isAsking, !AnswerReader.isShrug(text), hasAnswerVerb || !handles(text) else {
      return nil
    }
    // `skip the scheduler` and `ping still works` only start like commands.
    let isCommand: Bool =
      isTableCommand(text)
      || !line.isSentence && (line.startsWithCommand || AnswerReader.isMistypedCommand(text))
    let isRemark: Bool = !line.hasShellSyntax && Lexicon.isAboutProgram(line.phrase.words)
    let isAttempt: Bool =
      hasAnswerVerb || isRemark || !isCommand || reading == .invalid
    guard isAttempt || line.mayBeStatement else { return nil }
    if let answer = reader.offer(for: text) { return offer(answer, reader) }
    let isQuestion: Bool = reading == .none && line.isSentence && text.narrowed.hasSuffix("?")
    return isAttempt && !isQuestion ? .unread(retryAdvice(after: text)) : nil
  }

  private func offer(_ answer: [String], _ reader: AnswerReader) -> PromptReply {
    let input: String =
      [.word, .list].contains(reader.form) ? reader.input(for: answer) : reader.form.written(answer)
    return .offer(
      answer: SessionInput.Answer(words: answer, text: input),
      question: reader.question(offering: answer), reminder: reminder)
  }
}
