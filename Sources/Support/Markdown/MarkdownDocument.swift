/// A text in GitHub Flavored Markdown with the extensions of lessons, as a flat list of blocks.
package struct MarkdownDocument: Sendable {
  package enum Dialect: Sendable {
    /// Has questions, choices, live values, `console` blocks and directives.
    case lesson
    /// As Killercoda and Katacoda show it. It has no errors.
    case scenario
  }

  package internal(set) var blocks: [Block] = []
  package internal(set) var errors: [MarkdownProblem] = []
  /// Markup that is not shown as its author probably meant.
  package internal(set) var warnings: [MarkdownProblem] = []

  init() {}

  /// - Parameter before: the number of lines in the file before this text.
  package init(_ text: String, before: Int = 0, dialect: Dialect = .lesson) {
    let source = MarkdownSource(text, before: before, dialect: dialect)
    var builder = BlockBuilder(source)
    MarkdownNode.parse(source.text, linksURLs: dialect == .scenario) { builder.add(document: $0) }
    self = builder.document
    warnings += source.warnings
    errors = dialect == .lesson ? (source.errors + errors).sorted { $0.line < $1.line } : []
  }
}

/// A mistake in a text, with its line, counted from 1.
package struct MarkdownProblem: Sendable {
  package let line: Int
  package let message: String

  init(_ line: Int, _ message: String) {
    self.line = line
    self.message = message
  }
}
