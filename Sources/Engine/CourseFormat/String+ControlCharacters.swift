import Tree

extension String {
  /// The text without terminal control characters and bidirectional overrides. Line separators
  /// become LF, and tabs are kept.
  package var withoutControlCharacters: String {
    if utf8.allSatisfy({ ($0 >= 0x20 && $0 < 0x7F) || $0 == 10 || $0 == 9 }) { return self }
    var result = UnicodeScalarView()
    for scalar in withUnixLineEndings.unicodeScalars {
      switch scalar.value {
      case 9, 10: result.append(scalar)
      case 13, 0x85, 0x2028, 0x2029: result.append("\n")
      case 0..<0x20, 0x7F...0x9F, 0x202A...0x202E, 0x2066...0x2069, 0xFEFF, 0xFFFE, 0xFFFF: continue
      default: result.append(scalar)
      }
    }
    return String(result)
  }
}
