import Tree

/// A table in the syntax of GitHub Flavored Markdown.
package struct MarkdownTable: Hashable, Sendable {
  package enum Alignment: Hashable, Sendable { case left, center, right }

  /// The header, then the body. Each row has one cell for each column.
  package var rows: [[[Inline]]]
  package let alignments: [Alignment]

  /// The table that starts with these two lines; nil if they are not a header and a delimiter row.
  init?(header: String, delimiter: String) {
    guard delimiter.contains("|"), delimiter.allSatisfy("|-: \t".contains),
      let cells = try? Self.cells(of: header, line: 0)
    else { return nil }
    let rules: [String] = delimiter.trimmed.split(separator: "|").map { String($0).trimmed }
    guard rules.count == cells.count, !rules.isEmpty, rules.allSatisfy({ $0.contains("-") })
    else { return nil }
    rows = [cells]
    alignments = rules.map { $0.last != ":" ? .left : $0.first == ":" ? .center : .right }
  }

  /// Adds a row. Missing cells are empty, and extra cells join the last one.
  mutating func append(_ text: String, line: Int) throws(MarkdownProblem) {
    let cells: [[Inline]] = try Self.cells(of: text, line: line)
    let last: Int = alignments.count - 1
    rows.append(
      (0..<last).map { $0 < cells.count ? cells[$0] : [] }
        + [Array(cells.dropFirst(last).joined(separator: [.text(" | ")]))])
  }

  /// Splits a row at each `|` that is neither escaped nor inside code or a live value.
  private static func cells(of row: String, line: Int) throws(MarkdownProblem) -> [[Inline]] {
    var text: Substring = row.trimmed[...]
    if text.first == "|" { text.removeFirst() }
    if text.last == "|", !text.hasSuffix("\\|") { text.removeLast() }
    var (sources, source): ([String], String) = ([], "")
    var (isCode, isLive): (Bool, Bool) = (false, false)
    for character in text {
      if character == "|", source.last == "\\", !isLive {
        source.removeLast()
      } else if character == "|", !isCode, !isLive {
        sources.append(source)
        source = ""
        continue
      } else if character == "`", !isLive {
        isCode.toggle()
      } else if !isCode, character == source.last, "{}".contains(character) {
        isLive = character == "{"
      }
      source.append(character)
    }
    var cells: [[Inline]] = []
    for cell in sources + [source] { cells.append(try InlineReader(line, cell.trimmed).parts()) }
    return cells
  }

  /// The table as Markdown lines.
  package func markdown(_ write: ([Inline]) -> String) -> [String] {
    var cells: [[String]] = rows.map { $0.map { write($0).replacing("|", with: "\\|") } }
    cells.insert(alignments.map { $0 == .left ? "---" : $0 == .right ? "--:" : ":-:" }, at: 1)
    return cells.map { "| " + $0.joined(separator: " | ") + " |" }
  }
}
