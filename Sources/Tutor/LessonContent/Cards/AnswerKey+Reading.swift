/// Interprets the answers that only imported questions have: free text, decimals, and matching
/// questions of any size.
///
/// An `AnswerKey` grades a question from a Moodle bank. `letters` and `wordings` are its options'
/// labels and texts, and `right` is its best answer. `narrowed` converts full-width characters.
extension AnswerKey {
  /// The answer if the text is exactly one that the question lists.
  package func listedAnswer(_ text: String) -> [String]? {
    switch content {
    case .words(let answers):
      let patterns = answers.map { WildcardPattern($0.text.source) }
      return patterns.contains { $0.isLiteral && $0.matches(text) } ? [text] : nil
    case .choices:
      let folded = text.narrowed.lowercased()
      if letters.contains(folded) { return [folded] }
      let index =
        wordings.firstIndex(of: text) ?? wordings.firstIndex { $0.narrowed.lowercased() == folded }
        ?? truthIndex(folded)
      return index.map { [letters[$0]] }
    case .numbers: return right == [text] ? right : nil
    case .pairs: return nil
    }
  }

  /// Interprets a typed answer. Returns nil to leave it to the general `AnswerReader`.
  /// - Parameter shared: calls the general reader, which removes filler words.
  package func read(_ text: String, shared: (String) -> [String]?) -> [String]? {
    switch content {
    case .words:
      // Prefer the text as typed. Drop filler words only if that makes a specific pattern match.
      let isMatch = { (answer: [String]) in
        matches(answer).contains { !WildcardPattern($0.answer.text.source).matchesEverything }
      }
      if !isMatch([text]), let answer = shared(text), isMatch(answer) { return answer }
      return [text]
    case .numbers: return number(in: text.narrowed, shared: shared).map { [$0] }
    case .choices(_, let isSingle):
      guard !isSingle, let tokens = Self.tokens(of: text) else { return nil }
      let chosen = Set(tokens)
      return chosen.isSubset(of: letters) ? letters.filter(chosen.contains) : nil
    case .pairs: return Self.tokens(of: text).flatMap(pairs)
    }
  }

  /// In a true/false question, the index of the choice that a word such as `yes` or `f` means.
  private func truthIndex(_ text: String) -> Int? {
    guard wordings.sorted() == ["false", "true"] else { return nil }
    if ["t", "yes", "对", "是", "正确", "真"].contains(text) { return wordings.firstIndex(of: "true") }
    guard ["f", "no", "错", "否", "错误", "假", "不对"].contains(text) else { return nil }
    return wordings.firstIndex(of: "false")
  }

  /// Extracts the number from an answer such as "about 0.5". The general reader knows only
  /// integers, so it checks the surrounding words with a 7 in place of the number.
  private func number(in text: String, shared: (String) -> [String]?) -> String? {
    if let number = NumericRange.normalized(text) { return number }
    let isNumeric = { (character: Character) in "0123456789.,-".contains(character) }
    guard let start = text.firstIndex(where: isNumeric) else { return nil }
    var token = text[start...].prefix(while: isNumeric)
    while token.last == "." || token.last == "," { token = token.dropLast() }
    guard shared(text[..<start] + "7" + text[token.endIndex...]) == ["7"] else { return nil }
    return NumericRange.normalized(String(token))
  }

  /// A letter for each item, from `1b 2a 3b` or `b a b`; `-` for an item that was left out.
  private func pairs(_ tokens: [String]) -> [String]? {
    let offered = Set(letters)
    guard Int(tokens[0]) != nil else {
      // Letters only, either separated or run together as in `bab`.
      let row = tokens.count == 1 && letters.count <= 26 ? tokens[0].map(String.init) : tokens
      return row.count == right.count && row.allSatisfy(offered.contains) ? row : nil
    }
    guard tokens.count.isMultiple(of: 2) else { return nil }
    var answer = [String](repeating: "-", count: right.count)
    for index in stride(from: 0, to: tokens.count, by: 2) {
      guard let number = Int(tokens[index]), answer.indices.contains(number - 1),
        answer[number - 1] == "-", offered.contains(tokens[index + 1])
      else { return nil }
      answer[number - 1] = tokens[index + 1]
    }
    return answer
  }

  /// The runs of letters and of digits; nil if there are none, or if anything but separators is between them.
  private static func tokens(of text: String) -> [String]? {
    var tokens: [String] = []
    var previous: Character = " "
    for character in text.narrowed.lowercased() {
      defer { previous = character }
      if " ,;:.->=、→".contains(character) { continue }
      guard character.asciiValue?.isASCIIAlphanumeric == true else { return nil }
      if previous.isLetter && character.isLetter || previous.isNumber && character.isNumber {
        tokens[tokens.count - 1].append(character)
      } else {
        tokens.append(String(character))
      }
    }
    return tokens.isEmpty ? nil : tokens
  }
}
