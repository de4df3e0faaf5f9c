import AppSupport

/// A Markdown page, built block by block.
struct ReferencePage {
  private var blocks: [String] = []

  var markdown: String { blocks.joined(separator: "\n\n") + "\n" }

  mutating func heading(_ level: Int, _ title: String) {
    blocks.append(String(repeating: "#", count: level) + " " + title)
  }

  mutating func paragraph(_ text: String) { blocks.append(text) }

  /// Adds a table of terms, in Markdown, and their descriptions, in plain text.
  mutating func table(_ title: String, _ rows: [(term: String, description: String)]) {
    table(
      columns: [title, localized("Description", "说明")],
      rows.map { [$0.term, Self.escaped($0.description)] })
  }

  /// Adds a table whose cells are in Markdown.
  mutating func table(columns: [String], _ rows: [[String]]) {
    guard !rows.isEmpty else { return }
    var lines: [String] = ([columns] + rows).map { cells in
      "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
    }
    lines.insert(String(repeating: "|---", count: columns.count) + "|", at: 1)
    blocks.append(lines.joined(separator: "\n"))
  }

  static func escaped(_ text: String) -> String {
    text.replacing("*", with: "\\*").replacing("<", with: "\\<")
  }

  static func code(_ names: [String]) -> String { names.map { "`\($0)`" }.joined(separator: ", ") }
}
