// A choice answered by its own words instead of its letter: `etcd`, `yes`.
extension AnswerReader {
  /// The letter of the one choice that begins with these words, as far as its first comma, colon or full stop.
  func letter(worded text: String) -> String? {
    let given = Self.plain(text)
    guard !given.isEmpty else { return nil }
    let places = wordings.indices.filter { place in
      let wording = Self.plain(wordings[place])
      return given == wording || given == Self.plain(Self.firstClause(of: wording))
    }
    guard places.count == 1, let place = places.first, place < letters.count else { return nil }
    return letters[place]
  }

  /// Small letters without article and without punctuation around them.
  private static func plain(_ text: String) -> String {
    let words = text.narrowed.lowercased().bare
    return words.hasPrefix("the ") ? String(words.dropFirst(4)) : words
  }

  /// The text before the first punctuation mark that ends a clause; a mark inside a name or an address does not count.
  private static func firstClause(of text: String) -> String {
    let letters = Array(text)
    let end = letters.indices.first { place in
      guard ",:;.".contains(letters[place]) else { return false }
      let next = place + 1 < letters.count ? letters[place + 1] : " "
      return next.isWhitespace || next.isHan
    }
    return String(letters[..<(end ?? letters.count)])
  }
}
