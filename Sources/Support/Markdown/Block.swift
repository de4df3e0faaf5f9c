/// A block of a Markdown document, such as a paragraph, a list item or a code block.
package struct Block: Hashable, Sendable {
  package enum Content: Hashable, Sendable {
    case paragraph([Inline])
    case item([Inline])
    case numberedItem(Int, [Inline])
    /// One of the answers to choose from, by its letter.
    case choice(String, [Inline])
    /// A paragraph of a block quote, which lessons use to quote the interview text.
    case quote([Inline])
    case question([Inline])
    case table(MarkdownTable)
    case code([String])
    /// The commands of a `console` block, which run in the simulation when the text is shown.
    case commands([String])
    /// `source` is the text after `#` at the start of a line, by which a lesson names its sections.
    case heading(Int, [Inline], source: String?)
    case rule
    case image(MarkdownImage)
    /// The first block of a `<details>` element.
    case summary([Inline])
    /// The path of a scenario's text, which takes this block's place.
    case include(String)
  }

  package var content: Content
  package let line: Int
  /// The paragraph that a web page shows instead; empty to show nothing.
  package var browserText: [Inline]?
  /// Words in this block that look like command names but do not refer to those commands.
  package var nonCommands: [String] = []
  /// The number of list items that it is nested in.
  package var depth: Int = 0
  /// Identifies the innermost `<details>` element that it belongs to.
  package var fold: Int?
  package var actions: [CodeAction] = []
  /// True for a fence whose language is a shell's.
  package var isShell: Bool = false

  package init(content: Content, line: Int) {
    self.content = content
    self.line = line
  }

  package var inlines: [Inline] {
    switch content {
    case .paragraph(let parts), .item(let parts), .quote(let parts), .question(let parts): parts
    case .choice(_, let parts), .numberedItem(_, let parts): parts
    case .table(let table): Array(table.rows.joined().joined(separator: [.text(" ")]))
    case .heading(_, let parts, _), .summary(let parts): parts
    case .code, .commands, .rule, .image, .include: []
    }
  }
}

/// A run of text with one style.
package enum Inline: Hashable, Sendable {
  case text(String)
  case emphasis(String)
  case code(String)
  /// A `{{…}}` expression, which is filled in from the simulation or the learner's results.
  case live(String)
  /// The URL's scheme is http or https.
  case link(String, url: String)

  /// The text without its style. A live value appears as written.
  package var words: String {
    switch self {
    case .text(let text), .emphasis(let text), .code(let text), .link(let text, _): text
    case .live(let expression): "{{\(expression)}}"
    }
  }
}

/// An image in the lesson's folder.
package struct MarkdownImage: Hashable, Sendable {
  package let path: String
  package let description: String
  /// Nil unless the file has been loaded.
  package var dataURL: String?
}
