/// Folds program output to a terminal's width: a table breaks between columns, at the same ones in each row, and other
/// lines between words. A word wider than the screen stays whole, so that it can be copied.
package struct RowFolding: Sendable {
  /// Of the last table; rows that come later are broken as the first ones were.
  private var columns: [Int] = []
  private var breaks: [Int] = []
  /// True when the last output did not end in a newline, so that the terminal continues that line.
  private var isWithinLine = false

  package init() {}

  package mutating func text(_ text: String, width: Int) -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let isFitting = lines.allSatisfy { $0.utf8.count <= width || $0.displayWidth <= width }
    defer { isWithinLine = !(lines.last?.isEmpty ?? true) }
    if isFitting, !isWithinLine, lines.count > 2 || breaks.isEmpty { return text }
    var result: [String] = []
    var rest = lines[...]
    if isWithinLine, let begun = rest.popFirst() { result.append(String(begun)) }
    while let line = rest.first {
      let indent = Self.indent(of: line)
      let run = rest.prefix { !$0.isEmpty && Self.indent(of: $0) == indent }
      if run.isEmpty { result.append("") } else { result += rows(run.map(Array.init), width) }
      rest = rest.dropFirst(max(run.count, 1))
    }
    return result.joined(separator: "\n")
  }

  private static func indent(of line: Substring) -> Int { line.prefix { $0 == " " }.count }

  private mutating func rows(_ rows: [[Character]], _ width: Int) -> [String] {
    let isMore = !columns.isEmpty && rows.allSatisfy { isRow($0) }
    if !isMore {
      columns = Self.columns(of: rows)
      breaks = Self.breaks(columns, rows, width)
    }
    return rows.flatMap { folded($0, width) }
  }

  /// True when a line's cells start at the last table's columns.
  private func isRow(_ line: [Character]) -> Bool {
    columns.allSatisfy { $0 < line.count && line[$0] != " " && Self.isGap(before: $0, line) }
  }

  private static func isGap(before column: Int, _ line: [Character]) -> Bool {
    column - 1 >= line.count || line[column - 1] == " " && line[column - 2] == " "
  }

  /// Where cells begin in the first row, with a gap before them in all others.
  private static func columns(of rows: [[Character]]) -> [Int] {
    guard let header = rows.first, let begin = header.firstIndex(where: { $0 != " " }) else {
      return []
    }
    return header.indices.dropFirst(begin + 2).filter { place in
      header[place] != " " && rows.allSatisfy { isGap(before: place, $0) }
    }
  }

  /// The columns that go to a further line. The last one stays where its words have room to go on below each other.
  private static func breaks(_ columns: [Int], _ rows: [[Character]], _ width: Int) -> [Int] {
    var breaks: [Int] = []
    let indent = rows.first?.prefix { $0 == " " }.count ?? 0
    var (start, lead) = (0, 0)
    for (number, column) in columns.enumerated() {
      let isLast = number == columns.count - 1
      let next = isLast ? Int.max : columns[number + 1]
      let end =
        rows.map { row in
          row.prefix(next).lastIndex { $0 != " " } ?? 0
        }.max() ?? 0
      guard lead + end + 1 - start > width else { continue }
      if isLast, width - lead - (column - start) >= leastWords { continue }
      breaks.append(column)
      (start, lead) = (column, indent + hanging)
    }
    return breaks
  }

  /// The indent of continuation lines.
  private static let hanging = 4
  /// The least width at which wrapped words are easy to read.
  private static let leastWords = 28

  private func folded(_ row: [Character], _ width: Int) -> [String] {
    let indent = row.prefix { $0 == " " }.count + Self.hanging
    let lead = String(repeating: " ", count: indent)
    let ends = breaks + [row.count]
    var lines: [String] = []
    var start = 0
    for end in ends where start < row.count {
      var line = (start == 0 ? "" : lead) + String(row[start..<min(end, row.count)])
      while end < row.count, line.last == " " { line.removeLast() }
      let last = columns.last.map { $0 >= start ? $0 - start + (start == 0 ? 0 : indent) : 0 } ?? 0
      let hangs = end == row.count && last > 0 && width - last >= Self.leastWords
      start = end
      if line.allSatisfy({ $0 == " " }), !lines.isEmpty { continue }
      lines += Self.words(line, width, hangs ? String(repeating: " ", count: last) : lead)
    }
    return lines
  }

  private static func words(_ line: String, _ width: Int, _ continuation: String) -> [String] {
    guard line.displayWidth > width else { return [line] }
    let room = width - continuation.count
    let isBreakable = line.split(separator: " ").allSatisfy { word in
      word.displayWidth <= room || word.contains { DisplayWidth.of($0) == 2 }
    }
    return isBreakable ? line.folded(width: width, continuation: continuation) : [line]
  }
}
