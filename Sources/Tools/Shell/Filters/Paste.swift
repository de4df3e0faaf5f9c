import Cluster
import Getopt
import Tree

/// `paste`: joins corresponding lines of several files, or with `-s` all lines of each file.
struct Paste: Command {
  let name = "paste"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "s", values: "d", long: ["serial": "s", "delimiters": "d"])
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    let delimiter = (options["d"] ?? "\t").replacing("\\n", with: "\n")
    let columns = texts.all.map { Lines.split($0.bytes.text) }
    if options.has("s") {
      for lines in columns { system.print(lines.joined(separator: delimiter)) }
      return texts.status
    }
    // With `paste - -`, the columns take turns reading a line from standard input.
    let sharesInput = columns.count > 1 && options.operands.allSatisfy { $0 == "-" }
    let count = sharesInput ? columns.count : 1
    let height = (columns.map(\.count).max() ?? 0) + count - 1
    for row in 0..<height / count {
      try system.spend()
      let cells = columns.indices.map { column in
        let index = sharesInput ? row * count + column : row
        return columns[column].indices.contains(index) ? columns[column][index] : ""
      }
      system.print(cells.joined(separator: delimiter))
    }
    return texts.status
  }
}
