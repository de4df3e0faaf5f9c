import Markdown

/// Carries styles through line wrapping. `text(of:)` encodes them as zero-width control characters,
/// and `spans(of:)` decodes each wrapped line.
enum StyleMarkers {
  private static let emphasis: Character = "\u{1}"
  private static let code: Character = "\u{2}"
  private static let end: Character = "\u{3}"
  /// A no-break space.
  private static let noBreakSpace: Character = "\u{A0}"
  /// Prevents a break between any two characters, even Chinese ones.
  private static let joiner: String = "\(end)\(code)"

  /// A code span breaks only if it is wider than a line.
  static func text(of parts: [Inline], isStyled: Bool) -> String {
    var text = ""
    for (number, part) in parts.enumerated() {
      switch part {
      case .text(let words), .live(let words): text += words
      case .link(let words, let url): text += words == url ? url : "\(words) (\(url))"
      case .emphasis(let words):
        text += isStyled ? "\(emphasis)\(words)\(end)" : "\(emphasis)‘\(words)’\(end)"
      case .code(let words):
        // Keep a command on one line if it fits. Without colors, extra spaces set it apart.
        var body = String(words.map { $0 == " " ? noBreakSpace : $0 })
        if !words.allSatisfy(\.isASCII) {
          body = body.map { String($0) }.joined(separator: joiner)
        }
        let needsPadding = !isStyled && words.contains(" ")
        if needsPadding, text.last == " " { text += String(noBreakSpace) }
        text += "\(code)\(body)\(end)"
        if needsPadding, number + 1 < parts.count, case .text(let next) = parts[number + 1],
          next.first == " "
        {
          text += String(noBreakSpace)
        }
      }
    }
    return text
  }

  /// Converts one wrapped line to spans.
  ///
  /// - Parameters:
  ///   - style: the style of unmarked text.
  ///   - current: the style in effect, which carries over from line to line.
  static func spans(
    of line: String, _ style: Span.Style, _ current: inout Span.Style
  ) -> [Span] {
    var spans: [Span] = []
    var text = ""
    func flush() {
      if !text.isEmpty { spans.append(Span(current, text)) }
      text = ""
    }
    for character in line.utf8.contains(3) ? line.replacing(joiner, with: "") : line {
      switch character {
      case emphasis, code:
        flush()
        current = character == code ? .code : .emphasis
      case end:
        flush()
        current = style
      // Emphasis is wrapped in quotation marks, which line breaking keeps with their word, and
      // printed with asterisks.
      case "‘" where current == .emphasis, "’" where current == .emphasis: text.append("*")
      case noBreakSpace: if !(spans.isEmpty && text.isEmpty) { text.append(" ") }
      default: text.append(character)
      }
    }
    // If only a zero-width marker remained at the end of the line, remove the space before it.
    if text.isEmpty, spans.last?.text.last == " ", let last = spans.popLast() {
      spans.append(Span(last.style, String(last.text.dropLast())))
    }
    text.append("\n")
    flush()
    return spans
  }
}
