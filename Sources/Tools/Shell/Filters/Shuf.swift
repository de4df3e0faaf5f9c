import Cluster
import Getopt
import Hashing

/// `shuf`: shuffles lines, arguments (`-e`) or a range of numbers (`-i 1-6`).
struct Shuf: Command {
  let name = "shuf"

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "e", values: "ni",
      long: ["head-count": "n", "input-range": "i", "echo": "e"])
    var lines: [String]
    if let range = options["i"] {
      let ends = range.split(separator: "-").compactMap { Int($0) }
      guard ends.count == 2, ends[0] <= ends[1], ends[1] - ends[0] < 100_000 else {
        throw .exit(1, "shuf: invalid input range: ‘\(range)’")
      }
      lines = (ends[0]...ends[1]).map(String.init)
    } else if options.has("e") {
      lines = options.operands
    } else {
      lines = try FilterInput(options.operands, input: input, of: name, &system).lines
    }
    try system.spend(bytes: lines.count * 8)
    var seed = system.uniqueBytes(for: name)
    let count = min(lines.count, try options.number("n") ?? lines.count)
    // A Fisher-Yates shuffle. Each hash supplies four random numbers.
    for index in 0..<max(0, count) {
      if index % 4 == 0 { seed = SHA256.bytes(of: seed) }
      let number = seed[index % 4 * 8..<index % 4 * 8 + 6].reduce(0) { $0 << 8 | Int($1) }
      lines.swapAt(index, index + number % (lines.count - index))
      system.print(lines[index])
    }
    return 0
  }
}
