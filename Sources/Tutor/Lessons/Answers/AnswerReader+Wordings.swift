// A choice answered by its own words instead of its letter: `etcd`, `yes`; or by its place: `2`, `第二个`.
extension AnswerReader {
  /// The letter of the one choice that begins with these words, as far as its first comma, colon or full stop.
  /// - Parameter isCommand: true for a word that is a command too, which a choice must do more than mention.
  func letter(worded text: String, isCommand: Bool = false) -> String? {
    let given = Self.plain(text)
    guard !given.isEmpty else { return nil }
    let places = wordings.indices.filter { place in
      let wording = Self.plain(wordings[place])
      let clause = Self.plain(Self.firstClause(of: wording))
      return given == wording || given == clause
        || Self.alike.contains { $0.contains(given) && $0.contains(clause) }
    }
    if places.isEmpty {
      return letter(counted: given) ?? (isCommand ? nil : letter(mentioning: given))
    }
    guard places.count == 1, let place = places.first, place < letters.count else { return nil }
    return letters[place]
  }

  /// The letter of the one choice that has these words in it: `the bridge`, `网桥`.
  private func letter(mentioning text: String) -> String? {
    let isChinese = text.contains(where: \.isHan)
    guard text.count >= (isChinese ? 2 : 3), !Self.alike.contains(where: { $0.contains(text) })
    else { return nil }
    func spaced(_ text: String) -> String {
      let words = text.split(separator: " ").map { String($0).bare }
      return isChinese ? words.joined() : " " + words.joined(separator: " ") + " "
    }
    let found = zip(letters, wordings).filter { spaced(Self.plain($1)).contains(spaced(text)) }
    return found.count == 1 ? found[0].0 : nil
  }

  /// Ways to say yes, and ways to say no.
  private static let alike: [Set<String>] = [
    ["yes", "是", "是的", "对", "能", "会", "会的", "可以", "行", "有"],
    ["no", "不", "否", "不是", "不对", "不能", "不会", "不可以", "不行", "没有"],
  ]
  private static let ordinals = ["first", "second", "third", "fourth", "fifth", "sixth"]

  /// The letter of the choice at a place: `第二个`, `second`, or `2` where no choice speaks of a number.
  private func letter(counted text: String) -> String? {
    var number = Self.ordinals.firstIndex { text == $0 || text == $0 + " one" }.map { $0 + 1 }
    if text.hasPrefix("第") {
      number = Numeral.only(in: text)?.value
    } else if text.count == 1, !wordings.contains(where: Self.isAboutNumber) {
      number = text.first?.wholeNumberValue
    }
    guard let number, number > 0, number <= min(wordings.count, letters.count) else { return nil }
    return letters[number - 1]
  }

  /// True for `3 pods`, `two` and `两个`, which a typed number may mean rather than a place.
  private static func isAboutNumber(_ wording: String) -> Bool {
    let clause = firstClause(of: plain(wording))
    let words = clause.split(separator: " ")
    if words.contains(where: { Int($0) != nil }) { return true }
    guard let first = words.first, let number = Numeral.only(in: String(first)) else {
      return false
    }
    return number.isFirst && number.value > 0 && (first.count <= 3 || first.allSatisfy(\.isASCII))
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
