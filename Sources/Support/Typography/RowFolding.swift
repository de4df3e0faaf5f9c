/// Fits the tables in program output to a terminal's width. The columns that fit stay a table, and the others follow
/// each row as `NAME: value`. Other output is left for the terminal to wrap, so that a copied line stays one line.
package struct RowFolding: Sendable {
  /// The last header. It also applies to rows that come later, as those of a watch do.
  private var table: Table?
  /// True within a table that is drawn with `+` and `|` and is too wide to keep its frame.
  private var isUnframing: Bool = false
  /// The widths of the padded cells in a table that is separated by tabs, as Helm's are, and is too wide.
  private var tabbedWidths: [Int] = []
  /// True when the last output did not end in a newline, so that the terminal continues that line.
  private var isWithinLine: Bool = false

  /// What the console appends to a changed row; it is not a part of the last cell.
  private static let changeMark: String = "  ◂"

  package init() {}

  package mutating func text(_ text: String, width: Int) -> String {
    var lines: [Substring] = text.split(separator: "\n", omittingEmptySubsequences: false)
    var result: [String] = isWithinLine ? [String(lines.removeFirst())] : []
    if !text.isEmpty { isWithinLine = text.last != "\n" }
    lines = unframed(lines.map { untabbed($0, width) }, width)
    for (number, line) in lines.enumerated() {
      // A frame that was kept belongs to a table that fits, so the last header no longer applies.
      if line.drop(while: { $0 == " " }).hasPrefix("+-") { table = nil }
      if line.hasSuffix(Self.changeMark),
        let rows = table?.folded(
          line.dropLast(Self.changeMark.count), width - Self.changeMark.count)
      {
        result += rows.prefix(1).map { $0 + Self.changeMark } + rows.dropFirst()
      } else if let found = Table(header: line, above: lines[(number + 1)...], width) {
        table = found
        result.append(found.head(of: line))
      } else if let rows = table?.folded(line, width) {
        result += rows
      } else if Self.isRemark(line) {
        result += line.folded(width: width, continuation: String(line.prefix { $0 == " " }))
      } else {
        result.append(String(line))
      }
    }
    return result.joined(separator: "\n")
  }

  /// True for the tutor's own prose among a program's output.
  private static func isRemark(_ line: Substring) -> Bool {
    let text: Substring = line.drop { $0 == " " }
    return text.hasPrefix("kubestep: ") || text.hasPrefix("kubestep：") || text.hasPrefix("（")
      || text.hasPrefix("(") && text.hasSuffix(".)")
  }

  /// Replaces the tabs with two spaces in the rows of a tab-separated table that is too wide.
  private mutating func untabbed(_ line: Substring, _ width: Int) -> Substring {
    guard line.utf8.contains(9) else { return line }
    let cells: [Substring] = line.split(separator: "\t", omittingEmptySubsequences: false)
    let widths: [Int] = cells.dropLast().map(\.count)
    if line.contains(where: \.isUppercase), !line.contains(where: \.isLowercase) {
      tabbedWidths = line.count + widths.reduce(0) { $0 + 7 - $1 % 8 } > width ? widths : []
    }
    return widths == tabbedWidths ? cells.joined(separator: "  ")[...] : line
  }

  /// Turns a framed table that is too wide into plain columns.
  private mutating func unframed(_ lines: [Substring], _ width: Int) -> [Substring] {
    var result: [Substring] = []
    for (number, line) in lines.enumerated() {
      let text: Substring = line.drop { $0 == " " }
      if text.hasPrefix("+-"), text.allSatisfy({ $0 == "+" || $0 == "-" }) {
        let next: Substring = lines.dropFirst(number + 1).first ?? ""
        if let header = Self.plain(next), !header.contains(where: \.isLowercase) {
          isUnframing = line.count > width
        }
        if !isUnframing { result.append(line) }
      } else {
        result.append(isUnframing ? Self.plain(line) ?? line : line)
      }
    }
    return result
  }

  /// Removes the `|` separators from a framed row; nil for any other line.
  private static func plain(_ line: Substring) -> Substring? {
    guard line.last == "|", let start = line.firstIndex(of: "|") else { return nil }
    let cells: [String] = line[start...].split(separator: "|").map { cell in
      let text: String = Table.trimmed(cell)
      return text + String(repeating: " ", count: cell.count - text.count)
    }
    return line[..<start] + Table.trimmed(cells.joined())
  }
}

/// The columns of a table, and how many of them fit the terminal.
private struct Table: Sendable {
  /// The indent of the lines that continue a row.
  private static let hanging: Int = 4
  /// The minimum width at which a wrapped last column is easy to read.
  private static let minimumWrapWidth: Int = 28
  /// Nearly every pod has these, so they are not worth a second row.
  private static let unremarkable: [String] = ["NOMINATED NODE: <none>", "READINESS GATES: <none>"]

  private let names: [String]
  private let starts: [Int]
  /// The number of columns that stay in the table.
  private var kept: Int

  /// Fails unless the line is a header: names in capitals, or names with dashes below them.
  init?(header: Substring, above rest: ArraySlice<Substring>, _ width: Int) {
    let isUnderlined: Bool = rest.first.map(Self.isRule) ?? false
    guard isUnderlined || header.first(where: \.isLetter)?.isUppercase == true else { return nil }
    let characters: [Character] = Array(header)
    starts = Self.starts(in: characters)
    names = Self.cells(of: characters, at: starts)
    kept = starts.count
    let isNamed: Bool = names.allSatisfy { name in
      name.contains(where: \.isLetter) && !name.prefix { $0 != "(" }.contains(where: \.isLowercase)
    }
    guard starts.count > 1, isNamed || isUnderlined else { return nil }
    let rows: [Substring] = Array(rest.prefix { !$0.isEmpty && isAligned(Array($0)) })
    guard !rows.isEmpty || rest.first?.isEmpty != false else { return nil }
    for row in [header] + rows where row.utf8.count > width {
      kept = fitting(Array(row), starts, width)
    }
  }

  /// The part of an aligned line that stays in columns.
  func head(of line: Substring) -> String { Self.head(Array(line), starts, kept) }

  /// The screen lines of a row; nil for a line that is not a row of this table.
  func folded(_ line: Substring, _ width: Int) -> [String]? {
    guard kept < starts.count || line.utf8.count > width else { return nil }
    let row: [Character] = Array(line)
    // The columns of a watch grow with its rows.
    let columnStarts: [Int] = isAligned(row) ? starts : Self.starts(in: row)
    guard columnStarts.count == starts.count, row.count > columnStarts[1] else { return nil }
    let count: Int = fitting(row, columnStarts, width)
    let cells: [String] = Self.cells(of: row, at: columnStarts)
    if count == columnStarts.count, let last = columnStarts.last, line.displayWidth > width {
      let parts: [String] = cells[count - 1].folded(width: width - last, continuation: "")
      let indent = String(repeating: " ", count: last)
      return parts.enumerated().map { ($0 == 0 ? String(row.prefix(last)) : indent) + $1 }
    }
    var lines: [String] = [Self.head(row, columnStarts, count)]
    if Self.isRule(line) { return lines }
    let indent = String(repeating: " ", count: starts[0] + Self.hanging)
    for (name, cell) in zip(names, cells).dropFirst(count) where !cell.isEmpty {
      let pair: String = "\(name): \(cell)"
      if Self.unremarkable.contains(pair) { continue }
      if lines.count > 1, let last = lines.last, last.displayWidth + 3 + pair.displayWidth <= width
      {
        lines[lines.count - 1] += "   " + pair
      } else if Self.isBreakable(cell, within: width - indent.count - 2) {
        lines += (indent + pair).folded(width: width, continuation: indent + "  ")
      } else {
        lines.append(indent + pair)
      }
    }
    return lines
  }

  /// The number of a row's columns that fit. The last column is kept if it has room to wrap.
  private func fitting(_ row: [Character], _ columnStarts: [Int], _ width: Int) -> Int {
    if kept == columnStarts.count, let last = columnStarts.last,
      width - last >= Self.minimumWrapWidth,
      Self.isBreakable(String(row.dropFirst(last)), within: width - last)
    {
      return kept
    }
    var count: Int = kept
    while count > 1, Self.head(row, columnStarts, count).displayWidth > width { count -= 1 }
    return count
  }

  private func isAligned(_ row: [Character]) -> Bool {
    starts.dropFirst().allSatisfy { $0 > row.count || row[$0 - 1] == " " && row[$0 - 2] == " " }
  }

  private static func isBreakable(_ text: String, within room: Int) -> Bool {
    text.split(separator: " ").allSatisfy { $0.displayWidth <= room }
  }

  private static func isRule(_ line: Substring) -> Bool {
    line.contains("-") && line.allSatisfy { $0 == "-" || $0 == " " }
  }

  /// Where cells begin: at the first word, and after each gap of two spaces or more.
  private static func starts(in row: [Character]) -> [Int] {
    guard let first = row.firstIndex(where: { $0 != " " }) else { return [] }
    return [first]
      + row.indices.dropFirst(first + 2).filter {
        row[$0] != " " && row[$0 - 1] == " " && row[$0 - 2] == " "
      }
  }

  private static func cells(of row: [Character], at starts: [Int]) -> [String] {
    zip(starts, starts.dropFirst() + [row.count]).map { start, end in
      trimmed(String(row.prefix(end).dropFirst(start)))
    }
  }

  private static func head(_ row: [Character], _ starts: [Int], _ count: Int) -> String {
    guard count < starts.count else { return String(row) }
    var head: ArraySlice<Character> = row.prefix(starts[count])
    while head.last == " " { head.removeLast() }
    return String(head)
  }

  static func trimmed(_ text: some StringProtocol) -> String {
    var result = String(text.drop { $0 == " " })
    while result.last == " " { result.removeLast() }
    return result
  }
}
