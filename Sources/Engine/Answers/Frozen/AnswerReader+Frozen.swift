import Scoring

/// The matcher of releases up to 0.7.0, whose transcripts record a line without its reading.
///
/// Only their replays use this folder and Data/frozen. Any change here can change an old grade.
extension AnswerReader {
  func frozenAnswer(in text: String, as kind: LineKind) -> [String]? {
    answer(in: text, mayBeCommand: kind.mayBeCommand, mayBeProse: kind.mayBeProse)
      ?? (kind.isStatement ? ownWords(in: text) : nil)
  }

  private func answer(in text: String, mayBeCommand: Bool, mayBeProse: Bool) -> [String]? {
    likelyAnswer(in: text, mayBeCommand: mayBeCommand, mayBeProse: mayBeProse)
      .flatMap { isQualified($0, in: text) ? nil : $0 }
  }

  /// The answer in a line that neither the plain reading nor a quiz's paraphrase accounts for.
  private func ownWords(in text: String) -> [String]? {
    guard rules.readsOwnWords, !text.contains(where: "|&<>$`".contains) else { return nil }
    let words: [String] = Phrase(text).words
    guard words.count <= Self.maximumTokens, !Self.isShrug(text) else { return nil }
    let offered = Subject(choices: wordings.prefix(letters.count).map { [$0] })
    let paraphrase = Paraphrase(text, reader: self, subject: subject ?? offered)
    let isVague: Bool =
      Lexicon.vague.occurs(in: words) || text.contains("=") && text.first?.isLetter == true
    var answer: [String]?
    if form == .choice, case let match = ChoiceMatch(text, reader: self), let index = match.choice {
      let isOther: Bool = !match.restates(index) && paraphrase.isAboutOther(than: index)
      answer = isOther ? nil : [letters[index]]
    } else if subject == nil, !prompts.isEmpty, !isVague, ![.choice, .match, .list].contains(form) {
      answer = paraphrase.answer
    }
    return answer.flatMap { isQualified($0, in: text) ? nil : $0 }
  }

  /// The plain answer in a text, or else its paraphrase.
  private func likelyAnswer(in text: String, mayBeCommand: Bool, mayBeProse: Bool) -> [String]? {
    let phrase = Phrase(text)
    let plain: [String]? =
      quotedLetter(in: phrase, mayBeCommand: mayBeCommand).map { [$0] }
      ?? plainAnswer(in: phrase, mayBeCommand: mayBeCommand)
    guard let subject, phrase.tokens.count <= 2 * Self.maximumTokens, !Self.isShrug(text) else {
      return plain
    }
    if let plain, Self.isLiteral(text, plain), form != .word, form != .list { return plain }
    let paraphrase = Paraphrase(text, reader: self, subject: subject)
    if paraphrase.isAmbiguousPosition { return nil }
    // An unknown word may be a near miss, so it is not marked.
    let known: [String] = candidates.flatMap {
      form == .list ? Phrase($0).words : [Self.literal($0)]
    }
    if let plain, form != .word && form != .list || plain.allSatisfy(known.contains) {
      return plain
    }
    if mayBeProse, let answer = paraphrase.answer { return answer }
    return form == .word && plain?.allSatisfy(isOtherAnswer) == true ? plain : nil
  }

  private func quotedLetter(in phrase: Phrase, mayBeCommand: Bool) -> String? {
    let isCall: Bool = rules.readsOwnWords && mayBeCommand && Self.isCall(phrase)
    return form == .choice && !isCall ? letter(quotedBy: phrase) : nil
  }

  /// The one choice that has these words in its main clause: `the bridge`, `网桥`, `503`.
  func letter(mentioning core: Phrase) -> String? {
    let given = Self.comparable(core)
    let content = core.removing(Vocabulary.leading, Vocabulary.trailing, Vocabulary.functionWords)
    let choices = choices
    if let count = AnswerReader(.number).number(in: core), let value = Int(count) {
      if let letter = onlyLetter(where: { index in
        choices[index].clauses.first.flatMap(AnswerReader(.number).number(in:)) == count
      }), value > 0 || Self.polarity(of: core.words) == nil {
        return letter
      }
      // A small number could also be a position.
      if given.count == 1, value > 0, value <= letters.count { return nil }
    }
    guard content.text.count >= 2, !Vocabulary.questions.contains(core.words),
      !Vocabulary.qualifiers.contains(core.words)
        || ["nothing", "nobody", "neither", "none", "half"].contains(core.text),
      let letter = onlyLetter(where: { Self.comparable(choices[$0]).contains(given) }),
      let index = letters.firstIndex(of: letter)
    else { return nil }
    let (whole, clauses) = (Self.comparable(choices[index]), choices[index].clauses)
    // Half of `kubectl fails, but web responds` does not state that choice.
    if Vocabulary.alternatives.occurs(in: whole), !Vocabulary.alternatives.occurs(in: given) {
      return nil
    }
    // The clause after a yes or a no, and a name in parentheses, state the choice too.
    let hasSecond =
      Self.polarity(ofChoice: choices[index]) != nil || wordings[index].narrowed.contains("(")
    let isStated = clauses.prefix(hasSecond ? 2 : 1).contains { clause in
      var words = Self.comparable(clause)
      let end = Vocabulary.subordinators.firstRange(in: words)?.lowerBound ?? words.count
      guard let range = words.firstRange(of: given), range.lowerBound < end || end == 0 else {
        return false
      }
      words = Array(
        words[..<range.lowerBound] + words[range.upperBound..<max(end, range.upperBound)])
      return !Vocabulary.qualifiers.occurs(in: words)
    }
    return isStated ? letter : nil
  }
}

extension Lexicon {
  /// Other ways to say a choice, which is given in each language.
  static func paraphrases(of texts: [String], in prompts: [String]) -> [String] {
    paraphrases.filter { $0[0].contains(where: texts.map(\.bare).contains) }
      .filter { $0.count < 3 || prompts.joined().contains($0[2][0]) }.flatMap { $0[1] }
  }

  private static let paraphrases: [[[String]]] = WordTable("frozen/paraphrases.txt")["choices"].map
  {
    $0.split(separator: " = ").map { $0.split(separator: "|").map { String($0).bare } }
  }
}
