import Tree

/// Distinguishes a different spelling of a word from a different word.
extension AnswerReader {
  /// True if an unknown word is clearly a different answer: an address, a path or a domain name
  /// that is not a variant of the correct one.
  func isOtherAnswer(_ word: String) -> Bool {
    let equivalents: [String] = (subject?.equivalents ?? []).map(Self.literal)
    return equivalents.contains { Self.shape($0) == Self.shape(word) }
      && Self.shape(word) != nil
      && equivalents.allSatisfy { right in
        Self.shape(word) == .address
          || !word.contains(right) && !right.contains(word) && EditDistance.between(word, right) > 2
      }
  }

  /// True if the text is a variant of the word: an address with a prefix length, the word with
  /// different punctuation, or a long word with one wrong letter inside it.
  static func isSpelling(_ text: String, of word: String) -> Bool {
    if shape(word) == .address { return text.prefix { $0 != "/" } == word }
    guard shape(word) == nil, word.contains(where: \.isLetter) else { return false }
    let typed = text.filter(\.isAlphanumeric)
    let known = word.filter(\.isAlphanumeric)
    return typed == known
      || known.count >= 8 && word.allSatisfy(\.isLetter) && typed.first == known.first
        && typed.last == known.last && EditDistance.between(typed, known) == 1
  }

  private enum Shape { case address, path, domain }

  private static func shape(_ word: String) -> Shape? {
    let parts: [Substring] = word.split(separator: ".")
    if parts.count == 4, parts.allSatisfy({ UInt8($0) != nil }) { return .address }
    if word.contains(" ") { return nil }
    if word.hasPrefix("/") { return .path }
    return parts.count > 2 && word.first?.isLetter == true && !word.contains("/") ? .domain : nil
  }
}

extension Character {
  fileprivate var isAlphanumeric: Bool { isLetter || isNumber }
}
