/// Finds the interpretations that are certain enough to be scored.
extension AnswerReader {
  /// Tries, in order: a bare answer, a known wording that is typed exactly, a plain answer with
  /// fillers around it, a quantity with a unit, and a rewording. Returns nil if none fits.
  func certainReading(of text: String, as kind: LineKind) -> Reading? {
    let phrase = Phrase(text)
    guard !phrase.isEmpty, phrase.tokens.count <= Self.maximumTokens, !Self.isShrug(text) else {
      return nil
    }
    let plain: [String]? = plainAnswer(in: phrase, mayBeCommand: kind.mayBeCommand)
    if let plain, phrase.words == plain, form != .word, form != .list { return .answer(plain) }
    let isProse: Bool = kind.mayBeProse || kind.isStatement
    let known: [KnownWording] = knownWordings(for: text)
    let typed: [String] = Gist.verbatim(text)
    let equal: [KnownWording] = known.filter {
      (isProse || $0.isChoiceText) && Gist.verbatim($0.text) == typed
    }
    // `isCall` comes last, because it needs the whole lexicon.
    if let answer = only(equal.filter(\.isChoiceText).map(\.answer)) ?? only(equal.map(\.answer)),
      isWhole(answer), isProse || !Self.isCall(phrase)
    {
      return .answer(answer)
    }
    if let plain, let reading = reading(ofPlain: plain, in: phrase) { return reading }
    guard isProse else { return nil }
    if let answer = quantity(in: text) { return .answer([answer]) }
    return rewording(text, of: known).map(Reading.reworded)
  }

  /// The answer, if all of these are the same one; otherwise nil. A word's synonyms count as the
  /// same answer.
  package func only(_ answers: [[String]]) -> [String]? {
    let equivalents: [[String]] = (subject?.equivalents ?? []).map { [Self.literal($0)] }
    return Set(answers).count == 1 || answers.allSatisfy(equivalents.contains) ? answers.first : nil
  }

  /// False for an ordering or a matching that omits a choice.
  func isWhole(_ answer: [String]) -> Bool {
    form != .order && form != .match || answer.sorted() == letters.sorted()
  }

  /// Decides how certain the result of `plainAnswer` is. Returns nil if it ignored words that
  /// matter.
  private func reading(ofPlain answer: [String], in phrase: Phrase) -> Reading? {
    let hasReason: Bool = Vocabulary.reasons.occurs(in: phrase.words)
    let typed: [String] = Gist.verbatim(phrase.text)
    switch form {
    case .choices, .order, .match: return .answer(answer)
    case .number:
      // `no` can decline an offer, and `nothing` can mean that nothing changes.
      guard isCount(phrase), typed != ["no"] else { return nil }
      return typed == ["nothing"] ? .reworded(answer) : .answer(answer)
    case .choice:
      let claim: [String] = phrase.wordsBeforeReason
      let isReply: Bool = Self.polarity(of: phrase.clauses.first?.words ?? []) != nil
      if claim.contains(answer[0]) && !isReply || Int(phrase.text) != nil { return .answer(answer) }
      let isOpening: Bool = choices.contains { $0.clauses.first?.words == typed }
      if isOpening { return .answer(answer) }
      return hasReason ? nil : .reworded(answer)
    case .word:
      let isBare: Bool = typed == Gist.verbatim(answer[0])
      let known: [String] = candidates.map(Self.literal)
      if known.contains(answer[0]) { return isBare ? .answer(answer) : .reworded(answer) }
      // An unknown word may be the right one in another spelling.
      guard subject == nil || isOtherAnswer(answer[0]),
        !known.contains(where: {
          Self.isSpelling(answer[0], of: $0) || Gist($0).words == Gist(answer[0]).words
        })
      else { return nil }
      if isBare { return .answer(answer) }
      return isLikeName(answer[0]) ? .reworded(answer) : nil
    case .list:
      let known: [String] = candidates.flatMap { Phrase($0).words }
      let isBare: Bool = Set(Phrase(tokens: typed).removing(Vocabulary.conjunctions).words)
        .isSubset(of: answer)
      guard
        answer.allSatisfy({ known.contains($0) || subject == nil && (isBare || isLikeName($0)) })
      else { return nil }
      return isBare ? .answer(answer) : .reworded(answer)
    }
  }

  /// True for `eth0` and `/etc/hosts`, which are not ordinary words.
  private func isLikeName(_ word: String) -> Bool {
    word.contains { $0.isNumber || "./-".contains($0) }
  }

  /// The answer in a line that consists only of known wordings, possibly shortened or joined.
  private func rewording(_ text: String, of known: [KnownWording]) -> [String]? {
    let match = WordingMatch(known, asked: askingSentences)
    switch form {
    case .choice, .list, .match:
      return match.answers(in: text, links: ["and", "so", "because".root]).flatMap(only)
        .flatMap { isWhole($0) ? $0 : nil } ?? labeledChoice(in: text, match)
    case .number:
      return match.answers(in: text, links: []).flatMap(only) ?? conclusion(in: text).map { [$0] }
    case .word:
      let spelled: String = Gist.verbatim(text).joined()
      return match.answers(in: text, links: []).flatMap(only)
        ?? only(
          candidates.map(Self.literal).filter { Self.isSpelling(spelled, of: $0) }.map { [$0] })
    case .order:
      let row: [String]? = match.answers(in: text, links: ["and", "then"]).map {
        Array($0.joined())
      }
      return row.flatMap { isWhole($0) ? $0 : nil }
    case .choices:
      let parts: [[String]]? = match.answers(in: text, links: ["and", "only"])
      return parts.map { letters.filter($0.joined().contains) } ?? range(in: text)
    }
  }

  /// Reads a letter followed by a wording of the same choice, as in `b, it gets deleted`.
  private func labeledChoice(in text: String, _ match: WordingMatch) -> [String]? {
    let tokens: [String] = Phrase(text).tokens
    guard form == .choice, let index = tokens.firstIndex(where: letters.contains),
      Phrase(tokens: tokens[..<index]).isFiller
    else { return nil }
    let letter: String = tokens[index]
    let rest: String = tokens[(index + 1)...].joined(separator: " ")
    return match.answers(in: rest, links: ["and"]).flatMap(only) == [letter] ? [letter] : nil
  }

  /// Reads a range of choices, such as `the first two`, `后两个` or `all four`.
  private func range(in text: String) -> [String]? {
    let words: [String] = Gist(text).words
    guard words.count == 2, let count = words.lazy.compactMap({ Int($0) }).first, count > 1,
      count <= letters.count
    else { return nil }
    if words.contains("all") { return count == letters.count ? letters : nil }
    if ["first", "前"].contains(words[0]) { return Array(letters.prefix(count)) }
    return ["last", "after"].contains(words[0]) ? Array(letters.suffix(count)) : nil
  }
}

extension Phrase {
  /// The words up to the first one that introduces a reason, such as `because`.
  var wordsBeforeReason: [String] {
    let words: [String] = words
    let end: Int = Vocabulary.reasons.firstRange(in: words)?.lowerBound ?? words.count
    return Array(words[..<end])
  }
}
