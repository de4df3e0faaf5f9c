/// Hides from libyaml what only go-yaml accepts: the escape `\'`, and a plain scalar that ends with a colon in a flow
/// collection. Private-use characters stand in for the backslash and the colon, so positions do not move.
enum YAMLMask {
  private static let backslash: Unicode.Scalar = "\u{F8C0}"
  private static let colon: Unicode.Scalar = "\u{F8C1}"

  /// Nil if there is nothing to hide, or the text contains such a character itself.
  static func applied(to text: [UInt8]) -> [UInt8]? {
    var result: [UInt8] = []
    var copied: Int = 0
    var isEscaping: Bool = false
    for index in text.indices.dropLast() {
      let byte: UInt8 = text[index]
      let next: UInt8 = text[index + 1]
      if byte == 0xEF, next == 0xA3 { return nil }
      isEscaping = byte == UInt8(ascii: "\\") && !isEscaping
      let endsScalar: Bool =
        byte == UInt8(ascii: ":") && ",]}".utf8.contains(next) && index > 0
        && !"\"' \n{[,]}".utf8.contains(text[index - 1])
      guard endsScalar || isEscaping && next == UInt8(ascii: "'") else { continue }
      result += text[copied..<index] + String(endsScalar ? colon : backslash).utf8
      copied = index + 1
    }
    return copied == 0 ? nil : result + text[copied...]
  }

  static func removed(from text: String, isDoubleQuoted: Bool) -> String {
    let kept = text.unicodeScalars.lazy.filter { $0 != backslash || !isDoubleQuoted }
    func unmasked(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
      switch scalar {
      case backslash: "\\"
      case colon: ":"
      default: scalar
      }
    }
    return String(String.UnicodeScalarView(kept.map(unmasked)))
  }
}
