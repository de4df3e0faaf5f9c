import Scoring

/// A heading or a choice, parsed from the screen of a transcript from before 0.10.0, whose records
/// have neither.
enum ScreenRow {
  case heading(Heading)
  case choice(letter: String, wording: String)

  static func all(in screen: String) -> [ScreenRow] {
    screen.utf8.split(separator: 10).filter { $0.count < 2_000 }.compactMap { bytes in
      let row = String(decoding: bytes, as: UTF8.self)
      return choice(row) ?? heading(row).map(ScreenRow.heading)
    }
  }

  /// Reads a row such as `  b  Port 22.`
  private static func choice(_ row: String) -> ScreenRow? {
    guard row.hasPrefix("  "), let letter = row.dropFirst(2).first, letter.isLowercase,
      row.dropFirst(3).hasPrefix("  ")
    else { return nil }
    return .choice(letter: String(letter), wording: String(row.dropFirst(5)).squeezed)
  }

  /// Parses the heading that `Page.rule` prints, in its usual or its accessible form.
  private static func heading(_ styledRow: String) -> Heading? {
    // Remove the ANSI style sequences.
    let pieces = styledRow.split(separator: "\u{1B}", omittingEmptySubsequences: false)
    let row = (pieces.prefix(1) + pieces.dropFirst().map { $0.drop { $0 != "m" }.dropFirst() })
      .joined()
    let forms = [
      ("── ", "  ", "/", "  "), ("", ", step ", " of ", ": "), ("", "，第 ", " 步，共 ", " 步："),
    ]
    for (prefix, beforeNumber, beforeCount, beforeTitle) in forms where row.hasPrefix(prefix) {
      var rest = row.dropFirst(prefix.count).drop { !beforeNumber.hasPrefix(String($0)) }
      var numbers: [Int] = []
      for separator in [beforeNumber, beforeCount] where rest.hasPrefix(separator) {
        let digits = rest.dropFirst(separator.count).prefix(while: \.isNumber)
        if let number = Int(digits) { numbers.append(number) }
        rest = rest[digits.endIndex...]
      }
      guard numbers.count == 2, rest.hasPrefix(beforeTitle) else { continue }
      var title = rest.dropFirst(beforeTitle.count)
      while title.last == "─" || title.last == " " { title.removeLast() }
      return Heading(number: numbers[0], title: String(title))
    }
    return nil
  }
}
