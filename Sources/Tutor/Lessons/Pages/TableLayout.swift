import Markdown
import Messages
import Typography

/// Lays out a Markdown table for a terminal. The widest columns wrap if the table does not fit.
struct TableLayout {
  private static let gap: Int = 2
  /// Columns are not wrapped to less than this.
  private static let narrowest: Int = 10

  private let table: MarkdownTable
  private let columns: Int
  private let wrap: ([Inline], Int) -> [[Span]]

  /// - Parameter wrap: breaks a cell into lines of at most the given width, each ending with a
  ///   newline.
  init(_ table: MarkdownTable, columns: Int, wrap: @escaping ([Inline], Int) -> [[Span]]) {
    self.table = table
    self.columns = columns
    self.wrap = wrap
  }

  /// The table with a rule under its header; nil if there are too many columns.
  func spans() -> [Span]? {
    guard let widths else { return nil }
    var spans: [Span] = []
    for (number, row) in table.rows.enumerated() {
      let cells: [[[Span]]] = zip(row, widths).map { lines(of: $0, width: $1) }
      for line in 0..<max(1, cells.map(\.count).max() ?? 0) {
        spans += self.line(cells.map { line < $0.count ? $0[line] : [] }, widths)
      }
      if number == 0 {
        spans += line(widths.map { [Span(.rule, String(repeating: "─", count: $0))] }, widths)
      }
    }
    return spans
  }

  /// Each row as `Header: cell; Header: cell`, for screen readers and narrow terminals.
  func listItems(_ language: Language) -> [[Inline]] {
    let header: [[Inline]] = table.rows[0]
    let colon: Inline = .text(Text(": ", "：")[language])
    let semicolon: Inline = .text(Text("; ", "；")[language])
    guard table.rows.count > 1 else { return header.filter { !$0.isEmpty } }
    return table.rows.dropFirst().map { row in
      let fields: [[Inline]] = zip(header, row).filter { !$1.isEmpty }.map {
        $0.isEmpty ? $1 : $0 + [colon] + $1
      }
      return Array(fields.joined(separator: [semicolon]))
    }
  }

  /// The width of each column under the largest cap that fits; nil if even `narrowest` does not.
  private var widths: [Int]? {
    let natural: [Int] = table.alignments.indices.map { column in
      table.rows.flatMap { lines(of: $0[column], width: columns) }.map(Self.width).max() ?? 0
    }
    let room: Int = columns - Self.gap * natural.count
    return stride(from: columns, through: Self.narrowest, by: -1).lazy
      .map { limit in natural.map { min($0, limit) } }.first { $0.reduce(0, +) <= room }
  }

  private func lines(of cell: [Inline], width: Int) -> [[Span]] {
    wrap(cell, width).map { line in
      line.map { Span($0.style, $0.text.filter { $0 != "\n" }) }.filter { !$0.text.isEmpty }
    }
  }

  private static func width(_ spans: [Span]) -> Int {
    spans.reduce(0) { $0 + $1.text.displayWidth }
  }

  private func line(_ cells: [[Span]], _ widths: [Int]) -> [Span] {
    var spans: [Span] = []
    var blanks: Int = 0
    for (column, cell) in cells.enumerated() {
      let spare: Int = max(0, widths[column] - Self.width(cell))
      let leading: Int =
        switch table.alignments[column] {
        case .left: 0
        case .center: spare / 2
        case .right: spare
        }
      blanks += Self.gap + leading
      if !cell.isEmpty {
        spans += [Span(.text, String(repeating: " ", count: blanks))] + cell
        blanks = 0
      }
      blanks += spare - leading
    }
    return spans + [Span(.text, "\n")]
  }
}
