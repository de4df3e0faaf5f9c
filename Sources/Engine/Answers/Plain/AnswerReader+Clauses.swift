/// Parses the structure of a line: the corrections, reasons, exclusions and repetitions around one
/// answer.
extension AnswerReader {
  /// The single answer that the line gives, after any corrections; nil if there is none.
  func resolve(_ phrase: Phrase) -> [String]? {
    if let answer = statement(phrase) { return answer }
    // Handle a correction, as in `b, no wait, c`. The part before it must be an answer too, so that
    // `not actually b` is not read as `b`.
    var tokens = phrase.tokens
    var start = 0
    var hasAnswer = false
    while start < tokens.count {
      guard let length = Vocabulary.corrections.lengths(in: tokens, at: start).max() else {
        start += 1
        continue
      }
      let head = Phrase(tokens: tokens[..<start])
      let end = start + length
      // `no` and `不` withdraw an answer only as a clause of their own; otherwise they negate.
      let isNegation = length == 1 && ["no", "不"].contains(tokens[start])
      let standsAlone = end < tokens.count && tokens[end] == ","
      let followsAnswer = statement(head) != nil
      guard followsAnswer || head.isFiller && (hasAnswer || !isNegation), !isNegation || standsAlone
      else {
        start += 1
        continue
      }
      hasAnswer = hasAnswer || followsAnswer
      tokens = Array(tokens[end...].drop { $0 == "," })
      start = 0
      if let answer = statement(Phrase(tokens: tokens)) { return answer }
    }
    return nil
  }

  /// Reads an answer, with or without a reason after it.
  private func statement(_ phrase: Phrase) -> [String]? {
    if let answer = value(of: phrase) { return answer }
    guard let reason = Vocabulary.reasons.firstRange(in: phrase.tokens) else {
      return agreement(of: phrase)
    }
    let tail = Phrase(tokens: phrase.tokens[reason.upperBound...])
    let head = Phrase(tokens: phrase.tokens[..<reason.lowerBound])
    guard let answer = value(of: head) ?? agreement(of: head),
      !Vocabulary.alternatives.occurs(in: tail.tokens)
    else { return nil }
    // `b, because a is wrong` rejects another choice. Any other rejection may be of the answer
    // itself.
    if let verdict = Vocabulary.rejections.firstRange(in: tail.tokens),
      value(of: Phrase(tokens: tail.tokens[..<verdict.lowerBound])) ?? answer == answer
    {
      return nil
    }
    // A reason may contain `no`, but a later clause may not withdraw or replace the answer.
    let withdraws = Vocabulary.corrections.occurs(
      in: tail.tokens.filter { $0 != "no" && $0 != "不" })
    let replaces = tail.clauses.dropFirst().contains { clause in
      Vocabulary.corrections.contains(clause.tokens) || value(of: clause) ?? answer != answer
    }
    return withdraws || replaces ? nil : answer
  }

  /// The answer that all clauses agree on: `b, not a`, `不是 2，是 3`, `b. It runs.`
  private func agreement(of phrase: Phrase) -> [String]? {
    guard [.choice, .number, .word].contains(form) else { return nil }
    var answer = nil as [String]?
    var excluded = [[String]]()
    for clause in phrase.clauses {
      if let answer, form == .choice, isQuotation(clause, of: answer[0]) { continue }
      var stated = clause
      var clauseAnswer = value(of: clause)
      if clauseAnswer == nil, let mark = Vocabulary.exclusions.firstRange(in: clause.tokens) {
        var before = clause.tokens[..<mark.lowerBound]
        var rest = clause.tokens[mark.upperBound...]
        if Phrase(tokens: before).isFiller,
          let contrast = Vocabulary.contrasts.firstRange(in: Array(rest))
        {
          before = rest.dropFirst(contrast.upperBound)
          rest = rest.prefix(contrast.lowerBound)
        }
        stated = Phrase(tokens: before)
        if let other = value(of: Phrase(tokens: rest)) {
          excluded.append(other)
          clauseAnswer = value(of: stated)
        } else {
          stated = clause
        }
      }
      if clauseAnswer == nil, !excluded.isEmpty, ["but", "而"].contains(stated.tokens.first) {
        clauseAnswer = value(of: Phrase(tokens: stated.tokens.dropFirst()))
      }
      if let clauseAnswer {
        guard answer ?? clauseAnswer == clauseAnswer else { return nil }
        answer = clauseAnswer
      } else if !stated.isFiller, Self.confirmation(stated.text) != true || hasYesOrNoChoices,
        answer != nil || !Self.isShrug(stated.text)
      {
        return nil
      }
    }
    return answer.flatMap { excluded.contains($0) ? nil : $0 }
  }

  /// The answer in a phrase that has nothing else except fillers.
  private func value(of phrase: Phrase) -> [String]? {
    guard !phrase.words.isEmpty else { return nil }
    return switch form {
    case .choice: letter(in: phrase).map { [$0] }
    case .number: number(in: phrase).map { [$0] }
    case .word: word(in: phrase).map { [$0] }
    case .list: names(in: phrase)
    case .choices: selection(in: phrase)
    case .order: orderedLetters(in: phrase).flatMap { $0.count == letters.count ? $0 : nil }
    case .match: pairs(in: phrase)
    }
  }
}
