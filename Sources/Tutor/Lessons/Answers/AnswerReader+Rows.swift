/// Answers of several letters: those that fit, all in their order, one for each number.
extension AnswerReader {
  /// The letter for an index: `a` for 0.
  package static func letter(at place: Int) -> String {
    String(UnicodeScalar(UInt8(ascii: "a") + UInt8(clamping: min(place, 25))))
  }

  /// The letters of a row, in the order in which they were given: `a, c`, `ac`, `a、c`, `a -> c`, `a then c`.
  func row(in text: String) -> [String]? {
    var found: [String] = []
    for word in Self.words(in: text) where !["and", "then"].contains(word) {
      found += word.map(String.init)
    }
    guard !found.isEmpty, found.allSatisfy(letters.contains),
      !found.enumerated().contains(where: { found[..<$0.offset].contains($0.element) })
    else { return nil }
    return found
  }

  /// A letter for each number: `1b 2a`, `1-b, 2-a`, or `b a`; `-` where one was left out.
  func pairs(in text: String) -> [String]? {
    let characters = Self.words(in: text).joined()
    guard characters.contains(where: \.isNumber) else {
      return row(in: text).flatMap { $0.count == places ? $0 : nil }
    }
    var found = [String](repeating: "-", count: places)
    var number: Int?
    for character in characters {
      if let digit = character.wholeNumberValue {
        guard number == nil, digit > 0, digit <= places else { return nil }
        number = digit
      } else {
        guard let place = number, found[place - 1] == "-", letters.contains(String(character))
        else { return nil }
        found[place - 1] = String(character)
        number = nil
      }
    }
    return number == nil ? found : nil
  }

  /// Runs of letters and digits; whatever stands between them only separates.
  private static func words(in text: String) -> [String] {
    text.narrowed.lowercased().split { !("a"..."z").contains($0) && !("0"..."9").contains($0) }
      .map(String.init)
  }
}
