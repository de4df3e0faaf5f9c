/// A number in a gradebook, with the decimal separator of the teacher's locale.
struct SheetNumber: Sendable {
  private(set) var hundredths: Int
  private let separator: Character

  /// Like Canvas's importer, takes the last period or comma as the decimal separator.
  init?(_ cell: String) {
    guard cell.utf8.count <= 24 else { return nil }
    let isSeparator = { (character: Character) in ".,٫۔".contains(character) }
    let point = cell.lastIndex(where: isSeparator) ?? cell.endIndex
    let whole = cell[..<point].filter { !isSeparator($0) && !$0.isWhitespace }
    let fraction = String(cell[point...].dropFirst()) + "00"
    guard whole.isDigits, whole.count <= 7, fraction.isDigits,
      let value = Int(String(whole) + String(fraction.prefix(2)))
    else { return nil }
    hundredths = value
    separator = cell[point...].first ?? "."
  }

  var text: String {
    // Adding 100 and dropping the first digit pads the fraction to two digits.
    "\(hundredths / 100)\(separator)\(String(hundredths % 100 + 100).dropFirst())"
  }

  /// This number times `score / total`, rounded half up.
  func scaled(_ score: Int, of total: Int) -> SheetNumber {
    var result = self
    let share = Int128(hundredths) * Int128(min(max(score, 0), total))
    result.hundredths = Int((2 * share + Int128(total)) / (2 * Int128(max(total, 1))))
    return result
  }
}
