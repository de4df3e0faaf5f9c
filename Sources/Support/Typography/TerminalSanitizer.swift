/// Makes untrusted text, such as a lesson, a transcript, a pod's log or a typed line, safe to print
/// to a terminal. Control characters and bidirectional formatting characters are shown as escapes.
package enum TerminalSanitizer {
  /// Replaces each such character with an escape: `^[` for ESC, as kubectl shows it, `\r` or
  /// `\u202e`.
  ///
  /// Newlines and tabs are kept. `keepingColors` also keeps SGR sequences, which only set colors
  /// and styles.
  package static func text(_ text: String, keepingColors: Bool = false) -> String {
    guard text.unicodeScalars.contains(where: isControl) else { return text }
    var result = String.UnicodeScalarView()
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      switch scalar {
      case "\n", "\t": result.append(scalar)
      // Keep CRLF, the line ending of DOS and of terminals in raw mode.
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
        // Inside JSON, this escape decodes to the same character.
        let digits = String(scalar.value, radix: 16)
        result.append(
          contentsOf: ("\\u" + String(repeating: "0", count: 4 - digits.count) + digits)
            .unicodeScalars)
      }
    }
    return String(result)
  }

  /// Sanitizes a name or similar text and keeps it on one line, so that it cannot forge another
  /// line of output.
  package static func line(_ text: String) -> String {
    TerminalSanitizer.text(text).replacing("\r\n", with: "\\n").replacing("\n", with: "\\n")
      .replacing("\t", with: " ")
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value < 0x20 ? scalar != "\n" && scalar != "\t" : isHidden(scalar)
  }

  /// True for DEL, C1 controls, line and paragraph separators, and Unicode's Bidi_Control
  /// characters.
  private static func isHidden(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0x7F...0x9F, 0x061C, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069: true
    default: false
    }
  }

  /// The length of a leading `[…m`, the rest of an SGR sequence after ESC.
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
