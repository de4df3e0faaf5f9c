/// One choice, named by its letter, its position (`2`, `第二个`), yes or no, or its own words.
extension AnswerReader {
  /// The letter of the choice that a clause names.
  func letter(in phrase: Phrase) -> String? {
    if let letter = letter(quotedBy: phrase) { return letter }
    let (first, rest) = (phrase.words.first ?? "", Phrase(tokens: phrase.words.dropFirst()))
    if letters.contains(first), letter(quotedBy: rest) == first { return first }
    guard phrase.clauses.count == 1 else { return nil }
    let cores = phrase.cores
    for core in cores {
      if core.words.count == 1, core.words[0].isLetterChoice, letters.contains(core.words[0]) {
        return core.words[0]
      }
      if let letter = letter(replying: core, in: phrase) ?? letter(counted: core) { return letter }
    }
    if let letter = cores.lazy.compactMap(letter(mentioning:)).first { return letter }
    // `b it runs`. The article in `a pod` is not a letter.
    return first != "a" && isQuotation(rest, of: first) ? first : nil
  }

  /// The letter of the one choice whose whole text, or else whose first clause, the phrase repeats.
  func letter(quotedBy phrase: Phrase) -> String? {
    let choices = choices
    let longest = choices.map(\.tokens.count).max() ?? 0
    guard phrase.tokens.count <= longest + 20 else { return nil }
    let (texts, openings) = (
      choices.map(Self.comparable), choices.map { $0.clauses.first.map(Self.comparable) ?? [] }
    )
    for core in phrase.cores {
      let words = core.words
      // A letter on offer is that letter, even where another choice reads `B`.
      if words.count == 1, letters.contains(words[0]) { return nil }
      let given = Self.comparable(core)
      guard !given.isEmpty else { continue }
      if let letter = onlyLetter(where: { choices[$0].words == words }) { return letter }
      if words.count == 2, letters.contains(words[0]), letters.contains(words[1]) { return nil }
      if phrase.tokens.starts(with: ["a", ","]) { return nil }
      if let letter = onlyLetter(where: { texts[$0] == given }) { return letter }
      if phrase.clauses.count == 1, Self.polarity(of: core.words) == nil,
        let letter = onlyLetter(where: { openings[$0] == given })
      {
        return letter
      }
    }
    return nil
  }

  /// True when a clause repeats a part of a choice without dropping a negation before that part.
  func isQuotation(_ clause: Phrase, of letter: String) -> Bool {
    guard let index = letters.firstIndex(of: letter), index < wordings.count else { return false }
    let given = Self.comparable(clause)
    guard !given.isEmpty, self.letter(quotedBy: clause) ?? letter == letter,
      !Vocabulary.qualifiers.contains(given) || choices[index].clauses.contains(clause)
    else { return false }
    return choices[index].clauses.contains { part in
      let words = Self.comparable(part)
      guard let range = words.firstRange(of: given) else { return false }
      return !Vocabulary.qualifiers.occurs(in: Array(words[..<range.lowerBound]))
    }
  }

  /// True for `b it runs` and `yes it does`, whose first words are also commands.
  func startsWithLetterOrReply(_ phrase: Phrase) -> Bool {
    guard let first = phrase.words.first else { return false }
    return letters.contains(first) || Self.polarity(of: [first]) != nil
      || Self.ordinals.contains(first) || Numeral.integer(first) != nil
  }

  var hasYesOrNoChoices: Bool { choices.contains { Self.polarity(ofChoice: $0) != nil } }

  private var choices: [Phrase] { wordings.prefix(letters.count).map { Phrase($0) } }

  private func onlyLetter(where matches: (Int) -> Bool) -> String? {
    let found = (0..<min(wordings.count, letters.count)).filter(matches)
    return found.count == 1 ? letters[found[0]] : nil
  }

  /// Words without articles, URL schemes and plural endings, and with numbers in digits.
  private static func comparable(_ phrase: Phrase) -> [String] {
    phrase.words.filter { !["a", "an", "the"].contains($0) }.flatMap { word -> [String] in
      if word == "it's" { return ["it", "is"] }
      if let number = Numeral.leading([word])?.number, word != "once" { return [number] }
      return [String(word.trimmingPrefix("http://")).stem]
    }
  }

  // MARK: Yes and no

  static func polarity(of words: [String]) -> Bool? {
    Vocabulary.yes.contains(words) ? true : Vocabulary.no.contains(words) ? false : nil
  }

  private static func polarity(ofChoice choice: Phrase) -> Bool? {
    guard let opening = choice.clauses.first else { return nil }
    if opening.words == ["不"] || opening.words == ["错"] || opening.words == ["错", "误"] {
      return false
    }
    if opening.words == ["正", "确"] { return true }
    return polarity(of: opening.words.filter { $0 != "的" })
  }

  private func letter(replying core: Phrase, in phrase: Phrase) -> String? {
    // `能吗` asks the question back, and `不` alone is also the rest of `不正确`.
    guard phrase.words.last != "吗",
      let given = phrase.words == ["不"] ? false : Self.polarity(of: core.words)
    else { return nil }
    let choices = choices
    return onlyLetter { Self.polarity(ofChoice: choices[$0]) == given }
  }

  // MARK: Positions

  private static let ordinals: [String] = ["first", "second", "third", "fourth", "fifth", "sixth"]

  /// The choice at a position. A bare number is a position only when no choice states a number.
  private func letter(counted core: Phrase) -> String? {
    var words = core.words
    if words.count > 1, ["one", "choice", "answer", "个", "条", "种"].contains(words.last) {
      guard words[0] == "第" || !words[0].hasHan && Int(words[0]) == nil || words[0] == "最" else {
        return nil
      }
      words.removeLast()
    }
    let text = words.joined()
    var number =
      (Self.ordinals.firstIndex(of: text) ?? ["1st", "2nd", "3rd", "4th"].firstIndex(of: text))
      .map { $0 + 1 }
    if ["last", "最后一"].contains(text) {
      number = wordings.count
    } else if words.first == "第" {
      number = Numeral.integer(String(text.dropFirst()))
    } else if text.count == 1, !choices.contains(where: Self.statesNumber) {
      number = text.first?.wholeNumberValue
    }
    guard let number, number > 0, number <= min(wordings.count, letters.count) else { return nil }
    return letters[number - 1]
  }

  /// True for `3 pods`, `two` and `两个`, which a typed number may mean rather than a position.
  private static func statesNumber(_ choice: Phrase) -> Bool {
    let words = choice.clauses.first?.words ?? []
    if words.contains(where: { Int($0) != nil }) { return true }
    guard let (_, length) = Numeral.leading(words[...]) else { return false }
    return !words[0].hasHan || words.count == length
      || Vocabulary.counting.contains([words[length]])
  }

  // MARK: Parts of a choice

  /// The one choice that has these words in its main clause: `the bridge`, `网桥`, `503`.
  private func letter(mentioning core: Phrase) -> String? {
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
