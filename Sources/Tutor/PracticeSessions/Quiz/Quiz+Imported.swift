import CourseFormat
import LessonContent
import Lessons
import Markdown
import Typography

extension Quiz {
  /// Reads a line as the answer to an imported question, even if it looks like a command.
  ///
  /// Returns nil for other questions, for control words, and for lines that the shared reader handles.
  func importedAnswer(_ line: String) -> [String]? {
    guard case .question(let asked) = question.content, let key = asked.key else { return nil }
    var text = line.withoutControlCharacters.squeezed
    if let answer = key.listedAnswer(text) { return answer }
    let folded = text.narrowed.lowercased()
    if let prefix = ["answer = ", "answer ", "answer:", "答案是", "答案:", "答案 "].first(
      where: folded.hasPrefix)
    {
      text = text.dropFirst(prefix.count).trimmed
    } else if Self.isCommand(text) {
      return nil
    }
    return text.isEmpty ? nil : key.listedAnswer(text) ?? key.read(text, shared: asked.read)
  }

  /// Shows the feedback of the given answers, whether right or wrong.
  mutating func showImportedFeedback(_ answer: [String]) {
    guard case .question(let asked) = question.content, let key = asked.key else { return }
    for (letter, match) in key.matches(answer) where !match.feedback.isEmpty {
      stage.importedItem(letter.map { "  \($0)  " } ?? "  ", Prose(imported: match.feedback), .text)
    }
  }
}

extension PracticeContext {
  /// A list item that may have several paragraphs and code blocks.
  mutating func importedItem(_ mark: String, _ prose: Prose, _ style: Span.Style) {
    let blocks = prose[language]
    let values = values
    let indent = String(repeating: " ", count: mark.displayWidth)
    page { page in
      if blocks.isEmpty { page.verbatim(style, mark + "\n") }
      for (index, block) in blocks.enumerated() {
        let first = index == 0 ? mark : indent
        if case .code(let lines) = block.content {
          page.code(lines.isEmpty ? [""] : lines, prefix: first)
        } else {
          page.item(first, block.inlines, values, style)
        }
      }
    }
  }
}
