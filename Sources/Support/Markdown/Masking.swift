/// Hides ASCII punctuation from cmark-gfm as private-use characters, which it reads as letters.
enum Masking {
  private static let base: UInt32 = 0xF_FF00

  /// A letter that disappears afterward.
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

/// Masks the inline syntax of consecutive lines, where a lesson's differs from Markdown's.
struct InlineMasker {
  let dialect: MarkdownDocument.Dialect
  /// The number of backticks that opened the current code span; 0 outside one.
  private(set) var openTicks: Int = 0
  private(set) var isInLiveValue: Bool = false

  init(_ dialect: MarkdownDocument.Dialect) { self.dialect = dialect }

  /// - Parameter columns: in a table's row, the number of cells. Further ones join the last.
  mutating func mask(_ line: String, columns: Int?) -> String {
    let needsMask: Bool =
      isInLiveValue || columns != nil || line.utf8.contains(where: Self.isSpecial)
    guard needsMask else { return line }
    var rest: ArraySlice<Unicode.Scalar> = Array(line.unicodeScalars)[...]
    var result: [Unicode.Scalar] = []
    var cells: Int = line.drop { $0 == " " }.first == "|" ? 0 : 1
    func take(_ count: Int, as replacement: [Unicode.Scalar]? = nil) {
      if let replacement { result += replacement } else { result += rest.prefix(count) }
      rest = rest.dropFirst(count)
    }
    while let scalar = rest.first {
      let next: Unicode.Scalar? = rest.dropFirst().first
      switch scalar {
      // A JSONPath ends with a brace of its own.
      case "}" where isInLiveValue && next == "}" && rest.dropFirst(2).first != "}":
        take(2, as: [Masking.liveEnd])
        isInLiveValue = false
      case "!"..."~" where isInLiveValue: take(1, as: [Masking.masked(scalar)])
      case "`":
        let count: Int = rest.prefix { $0 == "`" }.count
        openTicks = openTicks == 0 ? count : openTicks == count ? 0 : openTicks
        take(count)
      case "\\" where openTicks == 0 || next == "|": take(2)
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
        let (before, after) = (result.last ?? " ", rest.dropFirst(stars.count).first ?? " ")
        // CommonMark ends no emphasis between punctuation and a letter, and Chinese has no spaces.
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

  private static func isSpecial(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "`", "\\", "|", "<", "{", "*": true
    default: false
    }
  }
}
