import CourseFormat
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
      if index == 0 { return line.text }
      return (line.startsParagraph ? "\n\n" : "\n") + line.text
    }.joined()
  }

  /// The text without markup, on one line.
  package var singleLine: String { plainText.squeezed }
}
