/// Hides ASCII punctuation from cmark-gfm as private-use characters, which it reads as letters.
enum Masking {
  private static let base: UInt32 = 0xF_FF00

  /// A placeholder that cmark-gfm treats as a letter and that `restored` removes.
  static let filler: Unicode.Scalar = masked("\0")
  static let liveStart: Unicode.Scalar = masked("\u{1}")
  static let liveEnd: Unicode.Scalar = masked("\u{2}")
  /// A scenario's `<br>`.
  static let lineBreak: Unicode.Scalar = masked("\u{3}")

  /// The end of a line inside a scenario's code span, which cmark-gfm follows with a space.
  static let codeBreak: Unicode.Scalar = masked("\u{4}")

  static func masked(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
    scalar.isASCII ? Unicode.Scalar(base + scalar.value) ?? scalar : scalar
  }

  static func restored(_ text: String) -> String {
    // Every masked scalar starts with the byte 0xF3 in UTF-8.
    guard text.utf8.contains(0xF3) else { return text }
    var result: String = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case filler, codeBreak: break
      case liveStart: result += "{{"
      case liveEnd: result += "}}"
      case lineBreak: result += "<br>"
      case masked("\t")...masked("~"):
        result.unicodeScalars.append(Unicode.Scalar(UInt8(scalar.value - base)))
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}

/// Masks the inline syntax in which a lesson differs from standard Markdown. It keeps state across
/// the lines of one paragraph.
struct InlineMasker {
  let dialect: MarkdownDocument.Dialect
  /// The number of backticks that opened the current code span; 0 outside one.
  private(set) var openTicks: Int = 0
  private(set) var isInLiveValue: Bool = false
  /// Warnings about markup that release 0.7.0 displayed literally.
  var warnings: [String] = []

  init(_ dialect: MarkdownDocument.Dialect) { self.dialect = dialect }

  /// - Parameter columns: For a table row, the number of columns. Extra cells join the last one.
  mutating func mask(_ line: String, columns: Int?) -> String {
    let needsMask: Bool =
      isInLiveValue || columns != nil || line.utf8.contains(where: Self.isSpecial)
    guard needsMask else { return line }
    var rest: ArraySlice<Unicode.Scalar> = Array(line.unicodeScalars)[...]
    var result: [Unicode.Scalar] = []
    var cells: Int = line.drop { $0 == " " }.first == "|" ? 0 : 1
    let hasCodeTags: Bool = dialect == .scenario && line.contains("</code>")
    var isInCodeTag: Bool = false
    func take(_ count: Int, as replacement: [Unicode.Scalar]? = nil) {
      if let replacement { result += replacement } else { result += rest.prefix(count) }
      rest = rest.dropFirst(count)
    }
    while let scalar = rest.first {
      let next: Unicode.Scalar? = rest.dropFirst().first
      switch scalar {
      // In `}}}`, the first brace closes a JSONPath expression inside the live value.
      case "}" where isInLiveValue && next == "}" && rest.dropFirst(2).first != "}":
        take(2, as: [Masking.liveEnd])
        isInLiveValue = false
      case "!"..."~" where isInLiveValue: take(1, as: [Masking.masked(scalar)])
      case "`":
        let count: Int = rest.prefix { $0 == "`" }.count
        if openTicks == 0 {
          openTicks = count
        } else if openTicks == count {
          openTicks = 0
        }
        take(count)
      case "\\"
      where openTicks == 0 && dialect == .lesson && Self.isLiteral(before: next, after: result):
        take(1, as: [Masking.masked(scalar)])
      case "\\" where openTicks == 0 || next == "|":
        if next == "\\", dialect == .lesson,
          !(rest.dropFirst(2).first ?? " ").properties.isWhitespace
        {
          warnings.append("\\\\ is shown as one backslash; put a path or a pattern in backticks")
        }
        take(2)
      case "_" where openTicks == 0 && dialect == .lesson && next == "_":
        let word = [Unicode.Scalar](rest.prefix { $0 == "_" || ("a"..."z").contains($0) })
        let following = [Unicode.Scalar](rest.dropFirst(word.count).prefix(2))
        guard word.count > 4, word.suffix(2) == ["_", "_"] else {
          take(2)
          break
        }
        // A name such as `__init__.py`, `app/__pycache__` or `__str__()`.
        let isName: Bool =
          "/.".unicodeScalars.contains(result.last ?? " ") || following.first == "/"
          || following == ["(", ")"]
          || following.count == 2 && following[0] == "." && ("a"..."z").contains(following[1])
        if !isName {
          let text = String(String.UnicodeScalarView(word))
          warnings.append("\(text) is shown in bold; put a name in backticks, or use ** for bold")
        }
        take(word.count, as: isName ? word.map(Masking.masked) : nil)
      case "|" where columns != nil:
        if openTicks == 0 { cells += 1 }
        let isExtra: Bool = cells > columns ?? 0 && rest.dropFirst().contains { $0 != " " }
        take(1, as: openTicks > 0 || isExtra ? [Masking.masked(scalar)] : nil)
      case "<":
        let start: String = String(String.UnicodeScalarView(rest.prefix(9))).lowercased()
        if dialect == .scenario, openTicks == 0,
          let tag = ["<br>", "<br/>", "<br />", "</br>"].first(where: start.hasPrefix)
        {
          take(tag.count, as: [Masking.lineBreak])
        } else if dialect == .scenario, openTicks == 0, start.hasPrefix("<code>"), hasCodeTags {
          openTicks = 1
          isInCodeTag = true
          take(6, as: ["`"])
        } else if isInCodeTag, start.hasPrefix("</code>") {
          openTicks = 0
          isInCodeTag = false
          take(7, as: ["`"])
        } else {
          let isLink: Bool =
            ["<http://", "<https://"].contains(where: start.hasPrefix)
            || result.suffix(2) == ["]", "("]
          take(1, as: isLink ? nil : [Masking.masked(scalar)])
        }
      case "{" where next == "{" && openTicks == 0 && dialect == .lesson:
        take(2, as: [Masking.liveStart])
        isInLiveValue = true
      case "*" where openTicks == 0:
        let stars = [Unicode.Scalar](rest.prefix { $0 == "*" })
        let before = result.last ?? " "
        let after = rest.dropFirst(stars.count).first ?? " "
        // CommonMark does not close emphasis between punctuation and a letter, and Chinese has no
        // spaces, so pad the stars with fillers.
        let isPadded: Bool =
          (!before.isASCII || !after.isASCII || stars.count == 2)
          && !before.properties.isWhitespace && !after.properties.isWhitespace
        take(stars.count, as: isPadded ? [Masking.filler] + stars + [Masking.filler] : nil)
      default:
        take(
          isInLiveValue
            ? 1
            : 1 + rest.dropFirst().prefix { !$0.isASCII || !Self.isSpecial(UInt8($0.value)) }.count)
      }
    }
    return String(decoding: result.map(\.value), as: UTF32.self)
  }

  /// True for a backslash that is not meant as an escape, as in `C:\Users\me\.kube` and
  /// `kubernetes\.io`.
  private static func isLiteral(before next: Unicode.Scalar?, after line: [Unicode.Scalar]) -> Bool
  {
    guard let next, ".,;:/$%=?@^\"'+-()".unicodeScalars.contains(next), line.last != "]" else {
      return false
    }
    // At the start of a line, it can keep `-`, `1.` or `a.` from beginning a block.
    let start: [Unicode.Scalar] = line.suffix(16).filter { !" \t>".unicodeScalars.contains($0) }
    return start.count > 1 && !start.allSatisfy { ("0"..."9").contains($0) }
  }

  private static func isSpecial(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "`", "\\", "|", "<", "{", "*", "_": true
    default: false
    }
  }
}
