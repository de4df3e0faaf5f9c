import Markdown

/// Text from a question bank, in one of Moodle's formats. It is only ever displayed: it has no variables, live values or commands.
package struct FormattedText: Hashable, Sendable {
  package enum Format: String, CaseIterable, Sendable {
    /// Moodle's default: HTML in which line breaks are kept.
    case moodle
    case html, markdown, plain
  }

  package let source: String
  package let format: Format

  package static let empty = FormattedText("")

  package init(_ source: String, _ format: Format = .plain) {
    self.source = source.withoutControlCharacters.trimmed
    self.format = self.source.isEmpty ? .plain : format
  }

  package var isEmpty: Bool { source.isEmpty }

  /// Paragraphs and code blocks.
  package var blocks: [Block] { MarkupLine.blocks(of: MarkupReader.lines(of: self)) }

  /// The text without markup; line breaks and indentation are kept.
  package var plainText: String {
    guard format != .plain else { return source }
    return MarkupReader.lines(of: self).enumerated().map { index, line in
      (index == 0 ? "" : line.startsParagraph ? "\n\n" : "\n") + line.text
    }.joined()
  }

  /// The text without markup, on one line.
  package var singleLine: String { plainText.squeezed }
}

extension String {
  /// Without characters that control a terminal or the direction of text. Line separators become LF; tabs are kept.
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
