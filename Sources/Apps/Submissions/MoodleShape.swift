/// Recognizes the columns of a Moodle grading worksheet by their order and contents.
///
/// The order is the same in every language: identifier, [name, user fields], status, [three dates,
/// group, marker], grade, maximum, [workflow state], whether the grade can be changed,
/// [time submitted, online text], time graded, [feedback].
enum MoodleShape {
  /// The number in an identifier such as `Participant 501`.
  static func participant(_ cell: String) -> String? {
    let key: String = cell.prefix(100).alphanumericKey
    // Check for ASCII digits, because Unicode classifies the 参 of 参与者 as a number too.
    let word: Substring = key.prefix { !($0.isASCII && $0.isNumber) }
    let number: Substring = key[word.endIndex...]
    return word.count > 1 && number.isDigits && number.first != "0" ? String(number) : nil
  }

  /// Whether a row looks like a worksheet's: it has a maximum grade or a multiline scale, then one
  /// or two words, and then a date.
  static func matches(_ row: CSVReader.Row) -> Bool {
    row.ranges.indices.prefix(100).dropFirst(3).contains { column in
      isWord(row[column + 1])
        && (SheetNumber(row[column]) != nil || row[column].contains(where: \.isNewline))
        && (isDate(row[column + 2]) || isWord(row[column + 2]) && isDate(row[column + 3]))
    }
  }

  /// Finds the column of the maximum grade, which has the same number in every row and lies between
  /// the grade and a word.
  static func maximum(in rows: [CSVReader.Row]) -> Int? {
    guard let first = rows.first else { return nil }
    return first.ranges.indices.prefix(100).dropFirst(3).last { column in
      SheetNumber(first[column]) != nil && isWord(first[column + 1])
        && rows.allSatisfy { row in
          row[column] == first[column]
            && (row[column - 1].isEmpty || SheetNumber(row[column - 1]) != nil)
        }
    }
  }

  /// The columns that distinguish students, such as usernames, ID numbers and email addresses.
  static func identifiers(in rows: [CSVReader.Row]) -> [Int] {
    (0..<(maximum(in: rows) ?? 2) - 2).dropFirst(2).filter { column in
      let cells: [String] = rows.map { $0[column] }.filter { !$0.isEmpty }
      return Set(cells).count * 2 > cells.count && cells.count(where: isID) * 2 > cells.count
    }
  }

  /// Moodle writes a dash for a time that is not set.
  static func isDate(_ cell: String) -> Bool {
    cell == "-"
      || cell.count < 80 && cell.count(where: \.isNumber) >= 7
        && !cell.contains(where: "[<".contains)
  }

  private static func isWord(_ cell: String) -> Bool {
    cell.first?.isLetter == true && !cell.contains { $0.isASCII && $0.isNumber }
  }

  /// Rules out phrases, capitalized words such as cities, and country codes.
  private static func isID(_ cell: String) -> Bool {
    guard !cell.contains(where: \.isWhitespace) else { return false }
    let hasOneCase: Bool = cell == cell.lowercased() || cell == cell.uppercased() && cell.count > 2
    return cell.contains { $0.isASCII && $0.isNumber || $0 == "@" }
      || cell.allSatisfy(\.isASCII) && hasOneCase
  }
}
