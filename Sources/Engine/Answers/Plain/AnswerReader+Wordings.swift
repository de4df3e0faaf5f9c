/// Reads one choice, identified by its letter, its position (`2`, `第二个`), yes or no, or its
/// text.
extension AnswerReader {
  /// The letter of the choice that a clause names.
  func letter(in phrase: Phrase) -> String? {
    let first = phrase.words.first ?? ""
    let rest = Phrase(tokens: phrase.words.dropFirst())
    if letters.contains(first), letter(quotedBy: rest) == first { return first }
    guard phrase.clauses.count == 1 else { return nil }
    let cores = phrase.cores
    for core in cores {
      if core.words.count == 1, core.words[0].isLetterChoice, letters.contains(core.words[0]) {
        return core.words[0]
      }
      if let letter = letter(replying: core, in: phrase) ?? letter(counted: core) { return letter }
    }
    // A letter followed by a quotation, as in `b it runs`. The article in `a pod` is not a letter.
    return first != "a" && isQuotation(rest, of: first) ? first : nil
  }

  /// The letter of the only choice whose whole text, or else whose first clause, the phrase
  /// repeats.
  package func letter(quotedBy phrase: Phrase) -> String? {
    let choices = choices
    let longest = choices.map(\.tokens.count).max() ?? 0
    guard phrase.tokens.count <= longest + 20 else { return nil }
    let texts = choices.map(Self.comparable)
    let openings = choices.map { $0.clauses.first.map(Self.comparable) ?? [] }
    for core in phrase.cores {
      let words = core.words
      // A valid letter means that choice, even if another choice's text is `B`.
      if words.count == 1, letters.contains(words[0]) { return nil }
      let typed = Self.comparable(core)
      guard !typed.isEmpty else { continue }
      if let letter = onlyLetter(where: { choices[$0].words == words }) { return letter }
      if words.count == 2, letters.contains(words[0]), letters.contains(words[1]) { return nil }
      if phrase.tokens.starts(with: ["a", ","]) { return nil }
      if let letter = onlyLetter(where: { texts[$0] == typed }) { return letter }
      if phrase.clauses.count == 1, Self.polarity(of: core.words) == nil,
        let letter = onlyLetter(where: { openings[$0] == typed })
      {
        return letter
      }
    }
    return nil
  }

  /// True when a clause repeats a part of a choice without dropping a negation before that part.
  func isQuotation(_ clause: Phrase, of letter: String) -> Bool {
    guard let index = letters.firstIndex(of: letter), index < wordings.count else { return false }
    let typed = Self.comparable(clause)
    guard !typed.isEmpty, self.letter(quotedBy: clause) ?? letter == letter,
      !Vocabulary.qualifiers.contains(typed) || choices[index].clauses.contains(clause)
    else { return false }
    return choices[index].clauses.contains { part in
      let words = Self.comparable(part)
      guard let range = words.firstRange(of: typed) else { return false }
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

  var choices: [Phrase] { wordings.prefix(letters.count).map { Phrase($0) } }

  /// The letter of the only choice whose index matches; nil if none or several do.
  func onlyLetter(where matches: (Int) -> Bool) -> String? {
    let found = (0..<min(wordings.count, letters.count)).filter(matches)
    return found.count == 1 ? letters[found[0]] : nil
  }

  /// Normalizes words for comparison: without articles, URL schemes and plural endings, and with
  /// numbers in digits.
  static func comparable(_ phrase: Phrase) -> [String] {
    phrase.words.filter { !["a", "an", "the"].contains($0) }.flatMap { word -> [String] in
      if word == "it's" { return ["it", "is"] }
      if let number = Numeral.leading([word])?.number, word != "once" { return [number] }
      return [String(word.trimmingPrefix("http://")).stem]
    }
  }

  // MARK: Yes and no

  /// True if the words mean yes, false if they mean no, and otherwise nil.
  static func polarity(of words: [String]) -> Bool? {
    if Vocabulary.yes.contains(words) { return true }
    return Vocabulary.no.contains(words) ? false : nil
  }

  /// The yes or no with which a choice begins, if any.
  static func polarity(ofChoice choice: Phrase) -> Bool? {
    guard let opening = choice.clauses.first else { return nil }
    if opening.words == ["不"] || opening.words == ["错"] || opening.words == ["错", "误"] {
      return false
    }
    if opening.words == ["正", "确"] { return true }
    return polarity(of: opening.words.filter { $0 != "的" })
  }

  /// The letter of the choice that begins with the same yes or no as the reply.
  private func letter(replying core: Phrase, in phrase: Phrase) -> String? {
    // `能吗` only repeats the question. `不` means no only as the whole phrase, because it is also
    // what remains of `不正确` without fillers.
    guard phrase.words.last != "吗",
      let isYes = phrase.words == ["不"] ? false : Self.polarity(of: core.words)
    else { return nil }
    let choices = choices
    return onlyLetter { Self.polarity(ofChoice: choices[$0]) == isYes }
  }

  // MARK: Positions

  static let ordinals: [String] = ["first", "second", "third", "fourth", "fifth", "sixth"]

  /// The letter of the choice at a position such as `second` or `第二个`. A bare number is a
  /// position only if no choice states a number.
  private func letter(counted core: Phrase) -> String? {
    guard !mayDescribeChoice(core) else { return nil }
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

  /// True if `the last one` or `2` could refer to something in the question rather than to a
  /// position.
  func mayDescribeChoice(_ core: Phrase) -> Bool {
    let texts: [String] = (0..<wordings.count).flatMap(texts(ofChoice:))
    if Numeral.integer(core.text) != nil {
      return askedWords.contains(where: Gist.countQuestions.occurs)
        || texts.contains { Gist($0).words.contains { Int($0) != nil } }
    }
    let ordinals: [String] = Gist(core.text).words.filter((Self.ordinals + ["last"]).contains)
    return (texts + prompts + (subject?.synonyms ?? []).joined()).contains { text in
      Gist(text).words.contains(where: ordinals.contains)
    }
  }

  /// True for a choice such as `3 pods`, `two` or `两个`, which a typed number may refer to.
  private static func statesNumber(_ choice: Phrase) -> Bool {
    let words = choice.clauses.first?.words ?? []
    if words.contains(where: { Int($0) != nil }) { return true }
    guard let (_, length) = Numeral.leading(words[...]) else { return false }
    return !words[0].hasHan || words.count == length
      || Vocabulary.counting.contains([words[length]])
  }
}
