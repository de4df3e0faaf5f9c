/// Formats kubectl's tables. Each column but the last is padded to its widest cell plus `padding`.
package enum TableWriter {
  package static func text(_ rows: [[String]], padding: Int = 3, minimum: Int = 6) -> String {
    var table = RememberedTable(padding: padding, minimum: minimum)
    return table.text(rows)
  }
}

/// A table that is written incrementally and whose columns never shrink (liggitt/tabwriter's
/// `RememberWidths`).
package struct RememberedTable: Sendable {
  private let padding: Int
  private let minimum: Int
  private var widths: [Int] = []

  package init(padding: Int = 3, minimum: Int = 6) {
    self.padding = padding
    self.minimum = minimum
  }

  package mutating func text(_ rows: [[String]]) -> String {
    for row in rows {
      for (column, cell) in row.enumerated() {
        let width = max(minimum, cell.unicodeScalars.count + padding)
        if column < widths.count {
          widths[column] = max(widths[column], width)
        } else {
          widths.append(width)
        }
      }
    }
    var text = ""
    for row in rows {
      for (column, cell) in row.enumerated() {
        text += cell
        if column + 1 < row.count {
          text += String(repeating: " ", count: widths[column] - cell.unicodeScalars.count)
        }
      }
      text += "\n"
    }
    return text
  }
}
