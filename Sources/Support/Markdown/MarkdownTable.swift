/// A table in the syntax of GitHub Flavored Markdown.
package struct MarkdownTable: Hashable, Sendable {
  package enum Alignment: Hashable, Sendable { case left, center, right }

  /// The header, then the body. Each row has one cell for each column.
  package var rows: [[[Inline]]]
  package let alignments: [Alignment]

  /// The table as Markdown lines.
  package func markdown(_ write: ([Inline]) -> String) -> [String] {
    var cells: [[String]] = rows.map { $0.map { write($0).replacing("|", with: "\\|") } }
    let delimiters: [String] = alignments.map { alignment in
      switch alignment {
      case .left: "---"
      case .right: "--:"
      case .center: ":-:"
      }
    }
    cells.insert(delimiters, at: 1)
    return cells.map { "| " + $0.joined(separator: " | ") + " |" }
  }
}
