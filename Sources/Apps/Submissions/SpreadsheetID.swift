/// Detects and undoes the formatting that spreadsheets apply to IDs.
enum SpreadsheetID {
  /// Removes the formatting from `="007"`, `'007`, `7.0` and `7,000`.
  static func clean(_ cell: String) -> String {
    if cell.hasPrefix("=\""), cell.hasSuffix("\"") { return cell.dropFirst(2).dropLast().trimmed }
    if cell.hasPrefix("'"), cell.dropFirst().isDigits { return String(cell.dropFirst()) }
    let decimals = [".0", ".00", ",0", ",00"].first(where: cell.hasSuffix) ?? ""
    let groups = cell.dropLast(decimals.count).split(separator: ",")
    let isNumber = groups.allSatisfy(\.isDigits) && groups.dropFirst().allSatisfy { $0.count == 3 }
    return isNumber ? groups.joined() : cell
  }

  /// Whether the ID was rounded to a form such as `2.02E+11`.
  static func isScientific(_ id: String) -> Bool {
    let parts = id.lowercased().split(separator: "e")
    guard parts.count == 2 else { return false }
    let mantissa = parts[0].split { $0 == "." || $0 == "," }
    return mantissa.allSatisfy(\.isDigits) && parts[1].drop { $0 == "+" }.isDigits
      && (mantissa.count == 2 || parts[1].hasPrefix("+"))
  }

  /// A numeric ID without its leading zeros, or nil for any other ID.
  static func unpadded(_ id: String) -> String? {
    id.isDigits ? String(id.drop { $0 == "0" }) : nil
  }
}
