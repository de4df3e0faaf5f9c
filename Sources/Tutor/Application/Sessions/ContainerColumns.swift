import Typography

/// Puts the name and the status first in a `docker ps` table that is too wide for the terminal, so
/// that `RowFolding` keeps them in columns.
struct ContainerColumns {
  private static let headings: [String] = [
    "CONTAINER ID", "IMAGE", "COMMAND", "CREATED", "STATUS", "PORTS", "NAMES",
  ]
  /// The columns that follow the name.
  private static let order: [Int] = [4, 1, 0, 2, 3, 5]

  /// Where the columns of the current table start; empty outside one.
  private var starts: [Int] = []
  private var nameWidth: Int = 0

  mutating func text(_ text: String, width: Int) -> String {
    guard !starts.isEmpty || text.contains(Self.headings[0]) else { return text }
    var lines: [Substring] = text.split(separator: "\n", omittingEmptySubsequences: false)
    for (index, line) in lines.enumerated() where !line.isEmpty {
      if !isRow(line) {
        starts = line.count > width ? Self.starts(inHeader: line) : []
        let rows: ArraySlice<Substring> = lines[(index + 1)...].prefix(while: isRow)
        nameWidth = rows.reduce(Self.headings[6].count) { max($0, name(in: $1).count) }
      }
      if !starts.isEmpty { lines[index] = reordered(line) }
    }
    return lines.joined(separator: "\n")
  }

  private static func starts(inHeader line: Substring) -> [Int] {
    guard line.split(separator: " ").joined(separator: " ") == headings.joined(separator: " ")
    else { return [] }
    let starts: [Int] = headings.compactMap { line.firstRange(of: $0) }
      .map { line[..<$0.lowerBound].count }
    return starts.count == headings.count ? starts : []
  }

  private func isRow(_ line: Substring) -> Bool {
    guard let first = starts.first, let last = starts.last else { return false }
    return line.count > last && line.dropFirst(first).prefix(12).allSatisfy(\.isHexDigit)
  }

  private func name(in line: Substring) -> Substring {
    line.dropFirst(starts[6]).prefix { $0 != " " }
  }

  /// The indent and any mark after the name stay in place.
  private func reordered(_ line: Substring) -> Substring {
    let name: Substring = name(in: line)
    var row: Substring = line.prefix(starts[0]) + name.padded(to: nameWidth) + "  "
    for column in Self.order {
      let cell: Substring = line.prefix(starts[column + 1]).dropFirst(starts[column])
      row += cell.hasSuffix("   ") ? cell.dropLast() : cell
    }
    while row.last == " " { row.removeLast() }
    return row + line[name.endIndex...]
  }
}
