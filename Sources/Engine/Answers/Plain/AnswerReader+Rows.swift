/// Reads answers of several letters: a selection, an ordering or a matching.
extension AnswerReader {
  /// The letter for an index: `a` for 0, and `aa` after `z`.
  package static func letter(at index: Int) -> String {
    (index < 26 ? "" : letter(at: index / 26 - 1))
      + String(UnicodeScalar(UInt8(ascii: "a") + UInt8(clamping: index % 26)))
  }

  /// Reads a selection such as `a and c`, `all` or `all but b`, and returns its letters sorted.
  func selection(in phrase: Phrase) -> [String]? {
    for core in phrase.cores {
      if Vocabulary.everything.contains(core.words) { return letters }
      for prefix in [["all", "but"], ["all", "except"], ["除", "了"]]
      where core.words.starts(with: prefix) {
        guard let excluded = orderedLetters(in: Phrase(tokens: core.words.dropFirst(2))),
          excluded.count < letters.count
        else { return nil }
        return letters.filter { !excluded.contains($0) }
      }
    }
    // `a-c` is ambiguous: it can mean two letters or three.
    guard !phrase.words.contains(where: { $0.count == 3 && $0.contains("-") }) else { return nil }
    return orderedLetters(in: phrase)?.sorted { $0.precedes($1) }
  }

  /// Reads distinct letters in the order in which they were typed: `a, c`, `ac`, `a -> c`,
  /// `先 a 再 c`.
  func orderedLetters(in phrase: Phrase) -> [String]? {
    guard let found = symbols(in: phrase)?.joined().map(String.init), !found.isEmpty,
      found.allSatisfy(letters.contains), Set(found).count == found.count
    else { return nil }
    return found
  }

  /// Reads a matching such as `1b 2a`, `1-b, 2-a`, `b1 a2` or `b a`. Returns the letter of each
  /// item, or `-` for an item that was omitted.
  func pairs(in phrase: Phrase) -> [String]? {
    guard var rest = symbols(in: phrase)?.joined(separator: " ")[...] else { return nil }
    guard rest.contains(where: \.isNumber) else {
      let typed = rest.filter { $0 != " " }.map(String.init)
      return typed.count == places && typed.allSatisfy(letters.contains) ? typed : nil
    }
    var parts: [String] = []
    while let first = rest.first {
      let part = first.isNumber ? rest.prefix(while: \.isNumber) : rest.prefix(1)
      if first != " " { parts.append(String(part)) }
      rest = rest.dropFirst(part.count)
    }
    guard parts.count.isMultiple(of: 2) else { return nil }
    let offset = Int(parts[0]) == nil ? 1 : 0
    var found = [String](repeating: "-", count: places)
    for index in stride(from: 0, to: parts.count, by: 2) {
      let letter = parts[index + 1 - offset]
      guard let number = Int(parts[index + offset]), number > 0, number <= places,
        found[number - 1] == "-", letters.contains(letter)
      else { return nil }
      found[number - 1] = letter
    }
    return found
  }

  /// The runs of letters and digits; nil if there is anything else except fillers and separators.
  private func symbols(in phrase: Phrase) -> [String]? {
    // `a, actually c` is a correction, and not two letters.
    guard !Vocabulary.corrections.occurs(in: Array(phrase.tokens.dropFirst().dropLast())) else {
      return nil
    }
    // In a long matching question, `i` is a letter and must not be dropped as a filler.
    let isPlain = phrase.words.allSatisfy { letters.contains($0) || $0.first?.isNumber == true }
    var words = phrase.words
    if !isPlain {
      // In `a, c and b first` and in `last b, a and c`, the letters are not in the typed order.
      if form == .order, let first = words.lastIndex(of: "first"), first > 1,
        words[..<first].count(where: letters.contains) > 1
      {
        return nil
      }
      if form == .order, let last = words.firstIndex(of: "last"),
        words[last...].count(where: letters.contains) > 1
      {
        return nil
      }
      words =
        Phrase(tokens: words).removing(
          Vocabulary.leading, Vocabulary.trailing, Vocabulary.conjunctions, Vocabulary.sequence
        ).words
      if form == .match { words.removeAll { ["to", "with", "对", "应", "配"].contains($0) } }
    }
    let runs = words.flatMap { $0.split { "-=>→/&+:.".contains($0) } }.map(String.init)
    return runs.joined().allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) } ? runs : nil
  }
}
