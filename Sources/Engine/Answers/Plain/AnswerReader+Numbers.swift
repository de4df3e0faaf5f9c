/// Reads a number with its surrounding words, as in `3 pods`, `还剩三个`, `30s` or `none`.
extension AnswerReader {
  /// The only number in a clause, in digits; nil if any other word is unaccounted for.
  func number(in phrase: Phrase) -> String? {
    guard phrase.clauses.count == 1 else { return nil }
    let tokens = phrase.words.flatMap(Self.separatingUnit)
    let asked = askedWords.map { $0.flatMap(Self.separatingUnit) }
    let units = Vocabulary.units.filter { unit in
      prompts.isEmpty || asked.contains { Self.asks($0, in: unit) }
    }
    let ignored = [Vocabulary.leading, Vocabulary.trailing, Vocabulary.counting] + units
    // Split the tokens into numbers and other words, noting which words are known fillers.
    var numbers = [String]()
    var others = [(word: String, isIgnored: Bool)]()
    var index = 0
    while index < tokens.count {
      let filler = ignored.flatMap { $0.lengths(in: tokens, at: index) }.max() ?? 0
      if let zero = Vocabulary.zero.lengths(in: tokens, at: index).max(), zero > filler {
        numbers.append("0")
        index += zero
      } else if filler == 0, let (number, length) = Numeral.leading(tokens[index...]) {
        numbers.append(number)
        index += length
      } else {
        others += tokens[index..<index + max(1, filler)].map { ($0, filler > 0) }
        index += max(1, filler)
      }
    }
    guard numbers.count == 1 else { return nil }
    let unknown = others.filter { !$0.isIgnored }.map(\.word)
    if Vocabulary.units.contains(where: { $0.occurs(in: unknown) }) { return nil }
    let left = removingAskedWords(from: others.map(\.word)) { _ in false }
    return left.contains(where: unknown.contains) ? nil : numbers[0]
  }

  /// True if a question asks for a value in the unit: true for `how many seconds` and
  /// `in millicores`, but not for `a minute later`.
  static func asks(_ words: [String], in unit: PhraseList) -> Bool {
    words.indices.dropFirst().contains { index in
      ["many", "in", "少", "几", "以", "按", "位", "用", "是", "个"].contains(words[index - 1])
        && !unit.lengths(in: words, at: index).isEmpty
    }
  }

  /// Splits `30s` into `30` and `s`.
  static func separatingUnit(_ word: String) -> [String] {
    let digits = word.prefix { $0.isASCII && $0.isNumber || $0 == "." || $0 == "," }
    let unit = word.dropFirst(digits.count)
    guard !digits.isEmpty, !unit.isEmpty, unit.allSatisfy({ $0.isLetter || $0 == "%" }) else {
      return [word]
    }
    return [String(digits), String(unit)]
  }
}
