import Markdown
import Typography

/// Wraps a paragraph. In a terminal, its code stays easy to copy: short code is kept whole in its
/// sentence, and a long command gets its own rows, without the punctuation after it.
struct ParagraphLayout {
  /// The widest command that stays inline within a sentence, and at the end of a paragraph.
  private static let widestInline: Int = 40
  private static let widestFinal: Int = 27
  /// The punctuation that is dropped after a command on its own row.
  private static let separators: String = ".,;:。，；：、"

  let columns: Int
  let isStyled: Bool
  let style: Span.Style
  /// The prefixes of the first row and of the other rows.
  let first: String
  let rest: String

  func spans(of parts: [Inline]) -> [Span] {
    let whole: [Span] = wrap(parts, first)
    let margin = String(repeating: " ", count: rest.displayWidth + (rest.isEmpty ? 4 : 2))
    var parts: [Inline] = parts
    var spans: [Span] = []
    var start: Int = 0
    for index in parts.indices {
      guard case .code(let code) = parts[index], !code.trimmed.isEmpty else { continue }
      let isWhole: Bool = whole.contains { $0.style == .code && $0.text.trimmed == code.trimmed }
      guard !isWhole || standsAlone(code, at: index, in: parts) else { continue }
      spans += wrap(fragment: parts[start..<index], spans.isEmpty ? first : rest)
      let prefix: String = spans.isEmpty && !first.isEmpty ? first : margin
      let rows: [String] = CommandLayout(columns: columns, prefix: prefix).rows(of: code)
      let text = String(rows.joined(separator: "\n").dropFirst(prefix.count))
      // Shrink the margin of a command that cannot be broken, if that keeps the terminal from
      // wrapping it.
      let room: Int = columns - (rows.count == 1 && prefix == margin ? text.displayWidth : 0)
      spans += [
        Span(style, room < 0 ? prefix : String(prefix.prefix(room))), Span(.code, text + "\n"),
      ]
      start = index + 1
      if start < parts.count, case .text(let next) = parts[start] {
        parts[start] = .text(Self.withoutSeparator(next))
      }
    }
    return spans.isEmpty ? whole : spans + wrap(fragment: parts[start...], rest)
  }

  /// True if a command should get its own rows, although it fits in its sentence.
  private func standsAlone(_ code: String, at index: Int, in parts: [Inline]) -> Bool {
    guard style != .question, code.contains(" "), CommandLayout.isCommand(code) else {
      return false
    }
    let after: String = parts[(index + 1)...].map(\.words).joined()
    let next: Character? = Self.withoutSeparator(after).first
    // A question mark or a parenthesis would be stranded.
    if let next, "?!)？！）".contains(next) { return false }
    if let last = parts[..<index].last?.words.last, "(（".contains(last) { return false }
    // In `docker build .`, the sentence's period would look like part of the path.
    if code.last == ".", after.first != " " { return true }
    guard next == nil else { return code.displayWidth > Self.widestInline }
    // A shorter one may have wrapped to a row of its own anyway.
    let rows: [Substring] = wrap(parts, first).map(\.text).joined().split(separator: "\n")
    return code.displayWidth > Self.widestFinal
      || rows.last?.drop(while: \.isWhitespace).hasPrefix(code) == true
  }

  private static func withoutSeparator(_ text: String) -> String {
    String(text.drop { separators.contains($0) }.drop { $0 == " " })
  }

  private func wrap(fragment: ArraySlice<Inline>, _ indent: String) -> [Span] {
    fragment.allSatisfy(\.words.isEmpty) ? [] : wrap(Array(fragment), indent)
  }

  private func wrap(_ parts: [Inline], _ indent: String) -> [Span] {
    let marked: String = StyleMarkers.text(of: parts, isStyled: isStyled)
    var open: Span.Style = style
    return marked.wrapped(width: columns, indent: indent, continuation: rest).flatMap {
      StyleMarkers.spans(of: $0, style, &open)
    }
  }
}

extension [Inline] {
  var codeTexts: [String] { compactMap { if case .code(let code) = $0 { code } else { nil } } }
  var codeWithSpaces: [String] { codeTexts.filter { $0.contains(" ") } }

  /// Plain text in which the given commands are code.
  package init(_ text: String, commands: [String]) {
    let found: [String] = commands.filter { !$0.isEmpty && text.contains($0) }
    guard let command = found.max(by: { $0.count < $1.count }) else {
      self = [.text(text)]
      return
    }
    let others: [[Inline]] = text.split(separator: command, omittingEmptySubsequences: false).map {
      [Inline](String($0), commands: found)
    }
    self = Array(others.joined(separator: [Inline.code(command)]))
  }
}
