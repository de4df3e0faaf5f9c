import Cluster
import Getopt
import Tree

/// `column -t`: aligns fields in a table.
struct Column: Command {
  let name = "column"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "t", values: "so",
      long: ["table": "t", "separator": "s", "output-separator": "o"])
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    let lines = texts.lines.filter { !$0.withoutBlanks.isEmpty }
    guard options.has("t") else {
      system.print(Lines.join(lines), terminator: "")
      return texts.status
    }
    let separators = Array((options["s"] ?? " \t").unicodeScalars)
    let rows = lines.map { line in
      line.unicodeScalars.split(
        omittingEmptySubsequences: options["s"] == nil, whereSeparator: separators.contains
      ).map { String($0) }
    }
    var widths: [Int] = []
    for row in rows {
      for (index, cell) in row.enumerated() {
        if index == widths.count { widths.append(0) }
        widths[index] = max(widths[index], cell.unicodeScalars.count)
      }
    }
    for row in rows {
      try system.spend(bytes: widths.reduce(0, +))
      let cells = row.enumerated().map { index, cell in
        index == row.count - 1 ? cell : cell.rightPadded(to: widths[index])
      }
      system.print(cells.joined(separator: options["o"] ?? "  "))
    }
    return texts.status
  }
}
