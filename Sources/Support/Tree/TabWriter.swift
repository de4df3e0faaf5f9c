/// Go's `text/tabwriter` without flags. A column consists of the tab-terminated cells at the same
/// position in consecutive lines.
public struct TabWriter {
  private let minimum: Int
  private let padding: Int
  private var lines: [[Substring]] = []
  private var widths: [Int] = []
  private var output = ""

  /// Aligns the columns of `text`. A tab ends a cell, and a form feed ends all columns.
  public static func text(_ text: String, minimum: Int = 0, padding: Int = 2) -> String {
    var output = ""
    for part in text.split(separator: "\u{0C}", omittingEmptySubsequences: false) {
      var writer = TabWriter(minimum: minimum, padding: padding)
      var lines = part.split(separator: "\n", omittingEmptySubsequences: false)
      let lacksFinalNewline = lines.last?.isEmpty == false
      if !lacksFinalNewline { lines.removeLast() }
      writer.lines = lines.map { $0.split(separator: "\t", omittingEmptySubsequences: false) }
      writer.format(0, writer.lines.count)
      if lacksFinalNewline { writer.output.removeLast() }
      output += writer.output
    }
    return output
  }

  private init(minimum: Int, padding: Int) {
    self.minimum = minimum
    self.padding = padding
  }

  private mutating func format(_ start: Int, _ end: Int) {
    var unwritten = start
    var line = start
    let column = widths.count
    while line < end {
      guard column < lines[line].count - 1 else {
        line += 1
        continue
      }
      write(unwritten, line)
      unwritten = line
      var width = minimum
      while line < end, column < lines[line].count - 1 {
        width = max(width, lines[line][column].unicodeScalars.count + padding)
        line += 1
      }
      widths.append(width)
      format(unwritten, line)
      widths.removeLast()
      unwritten = line
    }
    write(unwritten, end)
  }

  private mutating func write(_ start: Int, _ end: Int) {
    for line in lines[start..<max(start, end)] {
      for (index, cell) in line.enumerated() {
        output += cell
        if index < line.count - 1, index < widths.count {
          output += String(repeating: " ", count: widths[index] - cell.unicodeScalars.count)
        }
      }
      output += "\n"
    }
  }
}
