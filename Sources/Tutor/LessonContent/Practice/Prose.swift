import CourseFormat
import Markdown
import Messages

/// Parsed Markdown in each language, in the same dialect as a lesson's text.
package struct Prose: Sendable {
  private let texts: [[Block]]
  /// The original, if the text was imported from a question bank.
  package private(set) var imported: FormattedText?

  package subscript(language: Language) -> [Block] {
    texts[Language.allCases.firstIndex(of: language) ?? 0]
  }

  /// A command in code style, the same in every language.
  init(command: String) {
    let block = Block(content: .paragraph([.code(command)]), line: 0)
    texts = Language.allCases.map { _ in [block] }
  }

  /// A text from a question bank, which is the same in every language.
  package init(imported text: FormattedText) {
    let blocks = text.blocks
    texts = Language.allCases.map { _ in blocks }
    imported = text
  }

  package static let empty = Prose(texts: Language.allCases.map { _ in [] })

  private init(texts: [[Block]]) { self.texts = texts }

  /// Decodes `{en: …, zh-Hans: …}`, `{plain: …}`, or one string for both languages, such as a name.
  init(_ entry: Entry) throws(LessonProblem) {
    if entry.value.object == nil {
      let blocks = try Prose.blocks(try entry.word(), entry)
      texts = Language.allCases.map { _ in blocks }
      return
    }
    if let text = try entry["plain"]?.string() {
      // Plain text is not parsed as Markdown.
      try entry.only("plain")
      let blocks = text.split(separator: "\n").map {
        Block(content: .paragraph([.text(String($0))]), line: entry.line ?? 0)
      }
      texts = Language.allCases.map { _ in blocks }
      return
    }
    texts = try Language.allCases.mapping { language throws(LessonProblem) in
      let text = try entry.translation(language)
      return try Prose.blocks(try text.string(), text)
    }
  }

  private static func blocks(_ text: String, _ entry: Entry) throws(LessonProblem) -> [Block] {
    var loader = TextLoader(entry.file.files)
    let blocks: [Block] = loader.blocks(
      of: text, in: entry.file.path, before: max(0, (entry.line ?? 1) - 1))
    for error in loader.errors { try entry.report(error) }
    for warning in loader.warnings { entry.file.log?.warn(warning) }
    return blocks
  }

  /// The content for a one-line list item: the first paragraph, or all of an imported text.
  package func inlines(in language: Language) -> [Inline] {
    imported.map { [.text($0.singleLine)] } ?? self[language].first?.inlines ?? []
  }
}

extension Prose {
  package var firstParagraph: Text? {
    firstParagraph(in: .english).map { Text($0, firstParagraph(in: .chinese) ?? $0) }
  }

  private func firstParagraph(in language: Language) -> String? {
    for block in self[language] {
      guard case .paragraph(let spans) = block.content else { continue }
      return spans.map { span in
        switch span {
        case .text(let text), .emphasis(let text), .code(let text), .link(let text, _): text
        case .live: "…"
        }
      }.joined()
    }
    return nil
  }
}
