import Scoring

/// Words that change an answer, such as `only`, `before` or a unit. A reading may not drop them.
extension AnswerReader {
  /// True when the line qualifies the answer that its other words give.
  func isQualified(_ answer: [String], in text: String) -> Bool {
    guard rules.readsQualifiers, form != .order, form != .match else { return false }
    let hasChoices: Bool = form == .choice || form == .choices
    // `while` would begin a clause.
    let text: String = text.replacing(" a while", with: " a moment").replacing(
      "as before", with: "as usual")
    let claims: [Sentence.Clause] = Sentence(text, letters: hasChoices ? letters : []).claims
    guard claims.allSatisfy(\.letters.isEmpty) else { return false }
    let places: [Int] = hasChoices ? answer.compactMap(letters.firstIndex) : []
    if form == .choice, subject == nil,
      places.contains(where: ChoiceMatch(text, reader: self).isPart)
    {
      return true
    }
    let texts: [String] = places.flatMap { place in
      subject?.choices.dropFirst(place).first ?? Array(wordings.dropFirst(place).prefix(1))
    }
    let synonyms: [String] = places.flatMap { subject?.synonyms.dropFirst($0).first ?? [] }
    let stated: [[String]] = texts.map { Phrase($0).words }
    let translated: [String] = places.flatMap { translations.dropFirst($0).first ?? [] }
    let own: [[String]] = stated + (synonyms + translated + candidates).map { Phrase($0).words }
    let said: [[String]] = claims.filter { !$0.isNegated }.map(\.tokens)
    let adds = { (words: PhraseList) -> Bool in
      said.contains(where: words.occurs) && !own.contains(where: words.occurs)
    }
    if Self.qualifiers.contains(where: { adds($0) && !askedWords.contains(where: $0.occurs) }) {
      return true
    }
    if form == .number { return said.contains(where: hasOtherUnit) }
    return form == .choice
      && Self.conflicts.contains { words, opposite in
        adds(words) && stated.contains(where: opposite.occurs)
          && !opposite.occurs(in: Phrase(text).words)
      }
  }

  /// True for `0.3 cores` where the question asks in millicores.
  private func hasOtherUnit(_ tokens: [String]) -> Bool {
    let words: [String] = tokens.flatMap(Self.separatingUnit).filter { $0 != "个" }
    let asked: [[String]] = askedWords
    let asksInUnit: Bool = Vocabulary.units.contains { unit in
      asked.contains { Self.asks($0, in: unit) }
    }
    return words.indices.dropFirst().contains { index in
      Numeral.leading([words[index - 1]]) != nil
        && Self.rareUnits.contains { unit in
          !unit.lengths(in: words, at: index).isEmpty
            && (asksInUnit || !asked.contains(where: unit.occurs))
        }
    }
  }

  /// Groups of words that change any answer, unless the question or the answer has one of the group.
  private static let qualifiers: [PhraseList] = Vocabulary.table["qualifier groups"].map(
    PhraseList.init)

  /// Words of a line, and the words of a choice that they contradict.
  private static let conflicts: [(words: PhraseList, opposite: PhraseList)] =
    Vocabulary.table["conflicts"].map { $0.split(separator: "=").map { PhraseList(String($0)) } }
    .map { ($0[0], $0[1]) }

  /// Units that `Vocabulary.units` lacks.
  private static let rareUnits: [PhraseList] = Vocabulary.table["rare units"].map(PhraseList.init)
}
