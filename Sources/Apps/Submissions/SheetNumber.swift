/// A number in a gradebook, with the decimal separator of the teacher's locale.
struct SheetNumber: Sendable {
  private(set) var hundredths: Int
  private let separator: Character

  /// Like Canvas's importer, takes the last period or comma as the decimal separator.
  init?(_ cell: String) {
    guard cell.utf8.count <= 24 else { return nil }
    // A spreadsheet's Scientific format writes 100 as 1.00E+02.
    let parts: [Substring] = cell.split(separator: "E+", omittingEmptySubsequences: false)
    guard parts.count <= 2, let exponent = parts.count == 2 ? Int(parts[1]) : 0,
      (0...6).contains(exponent)
    else { return nil }
    let number: Substring = parts[0]
    let isSeparator = { (character: Character) in ".,٫۔".contains(character) }
    let point = number.lastIndex(where: isSeparator) ?? number.endIndex
    let whole = number[..<point].filter { !isSeparator($0) && !$0.isWhitespace }
    let fraction = String(number[point...].dropFirst()) + "00000000"
    guard whole.isDigits, whole.count + exponent <= 7, fraction.isDigits,
      let value = Int(String(whole) + String(fraction.prefix(2 + exponent)))
    else { return nil }
    hundredths = value
    separator = number[point...].first ?? "."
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
