import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Markdown
import Messages

extension Prose {
  /// Converts the text to plain paragraphs and code blocks for export, with its live values and
  /// command output filled in from a world.
  ///
  /// - Parameter console: nil for an imported question, which has no live values or commands.
  func resolved(in language: Language, on console: Console?) -> [Block] {
    guard let console else { return self[language] }
    let values = LiveValues(judged: JudgedState(console), score: Score(), step: "")
    return self[language].map { Block(content: $0.resolved(values), line: $0.line) }
  }

  /// The text for JSON: Markdown without escapes, or an imported text without its HTML.
  func markdown(in language: Language, on console: Console?) -> String {
    if let imported { return imported.format == .markdown ? imported.source : imported.plainText }
    return resolved(in: language, on: console).map { block in
      guard case .code(let lines) = block.content else {
        return block.inlines.map { $0.markdown { $0 } }.joined()
      }
      return lines.map { "    " + $0 }.joined(separator: "\n")
    }.joined(separator: "\n\n")
  }
}

extension Block {
  fileprivate func resolved(_ values: LiveValues) -> Content {
    let paragraph = { (marker: String) in
      Content.paragraph((marker.isEmpty ? [] : [.text(marker)]) + values.filled(inlines))
    }
    switch content {
    case .rule, .include: return paragraph("---")
    case .image(let image): return paragraph("[\(image.description)]")
    case .paragraph, .question, .heading, .summary: return paragraph("")
    case .numberedItem(let number, _): return paragraph("\(number). ")
    case .item: return paragraph("- ")
    case .choice(let letter, _): return paragraph("\(letter). ")
    case .quote: return paragraph("> ")
    case .table(let table): return .code(table.markdown { values.filled($0).map(\.words).joined() })
    case .code: return content
    case .commands(let lines):
      return .code(
        lines.flatMap { line in
          ["$ " + line] + values.output(of: line).split(separator: "\n").map(String.init)
        })
    }
  }
}

/// Renders resolved blocks.
extension [Block] {
  /// Markdown in which no text can be mistaken for markup.
  var formattedText: FormattedText {
    let source = map { block in
      guard case .code(let lines) = block.content else {
        return block.inlines.map { $0.markdown(escape: \.escapingMarkdown) }.joined()
      }
      let fence = lines.contains { $0.trimmed.hasPrefix("```") } ? "~~~~" : "```"
      return ([fence] + lines + [fence]).joined(separator: "\n")
    }
    return FormattedText(source.joined(separator: "\n\n"), .markdown)
  }

  /// HTML on one line.
  var html: String {
    map { block in
      guard case .code(let lines) = block.content else {
        return "<p>" + block.inlines.map(\.html).joined() + "</p>"
      }
      // Anki centers text by default.
      return "<pre style='text-align:left'><code>" + lines.joined(separator: "\n").escapingHTML
        + "</code></pre>"
    }.joined()
  }
}

extension Inline {
  fileprivate func markdown(escape: (String) -> String) -> String {
    switch self {
    case .code(let text): text.contains("`") ? "`` \(text) ``" : "`\(text)`"
    case .link(let text, let url): "[\(escape(text))](\(url))"
    case .emphasis(let text): "*\(escape(text))*"
    case .text(let text), .live(let text): escape(text)
    }
  }

  fileprivate var html: String {
    switch self {
    case .code(let text): "<code>\(text.escapingHTML)</code>"
    case .link(let text, let url):
      "<a href='\(url.escapingHTML.replacing("'", with: "%27"))'>\(text.escapingHTML)</a>"
    case .emphasis(let text): "<em>\(text.escapingHTML)</em>"
    case .text(let text), .live(let text): text.escapingHTML
    }
  }
}
