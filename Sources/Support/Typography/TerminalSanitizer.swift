/// Text from anywhere (a lesson, a transcript, a pod's log, a typed line) as a terminal may have it: control characters
/// and those that turn the direction of writing round are shown and do nothing.
package enum TerminalSanitizer {
  /// The text with every such character in letters: `^[` for ESC, as kubectl shows it, `\r`, `\u202e`.
  ///
  /// Newlines and tabs stay. With `keepingColors` sequences that only colour or emphasise stay as well.
  package static func text(_ text: String, keepingColors: Bool = false) -> String {
    guard text.unicodeScalars.contains(where: isControl) else { return text }
    var result = String.UnicodeScalarView()
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      switch scalar {
      case "\n", "\t": result.append(scalar)
      // A newline of DOS or of a terminal in raw mode.
      case "\r" where rest.first == "\n": result.append(scalar)
      case "\r": result.append(contentsOf: "\\r".unicodeScalars)
      case "\u{1B}":
        if keepingColors, let length = colorLength(rest) {
          result.append(scalar)
          result.append(contentsOf: rest.prefix(length))
          rest.removeFirst(length)
        } else {
          result.append(contentsOf: "^[".unicodeScalars)
        }
      case "\0"..."\u{1F}":
        result.append("^")
        result.append(Unicode.Scalar(UInt8(scalar.value) + 64))
      default:
        guard isHidden(scalar) else {
          result.append(scalar)
          continue
        }
        // In JSON this stands for the same character.
        let digits = String(scalar.value, radix: 16)
        result.append(
          contentsOf: ("\\u" + String(repeating: "0", count: 4 - digits.count) + digits)
            .unicodeScalars)
      }
    }
    return String(result)
  }

  /// The same for a name or the like: it stays on its line, so that it cannot pass for another one.
  package static func line(_ text: String) -> String {
    TerminalSanitizer.text(text).replacing("\r\n", with: "\\n").replacing("\n", with: "\\n")
      .replacing("\t", with: " ")
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value < 0x20 ? scalar != "\n" && scalar != "\t" : isHidden(scalar)
  }

  /// DEL, C1, and what turns the direction of writing round (Unicode's Bidi_Control).
  private static func isHidden(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x7F...0x9F, 0x061C, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069: true
    default: false
    }
  }

  /// The length of `[…m` at a text's start.
  private static func colorLength(_ text: Substring.UnicodeScalarView) -> Int? {
    guard text.first == "[" else { return nil }
    var length = 1
    for scalar in text.dropFirst().prefix(40) {
      length += 1
      if scalar == "m" { return length }
      guard ("0"..."9").contains(scalar) || scalar == ";" || scalar == ":" else { return nil }
    }
    return nil
  }
}
