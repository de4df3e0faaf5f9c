import Cluster
import Getopt
import Hashing
import Simulation
import Tree

/// `shuf`: shuffles lines, arguments (`-e`) or a range of numbers (`-i 1-6`).
struct Shuf: Command {
  let name = "shuf"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "e", values: "ni",
      long: ["head-count": "n", "input-range": "i", "echo": "e"])
    let size: Int
    let line: (Int) -> String
    if let range = options["i"] {
      let ends = range.split(separator: "-").compactMap { Int($0) }
      guard ends.count == 2, ends[0] <= ends[1] else {
        throw .exit(1, "shuf: invalid input range: ‘\(range)’")
      }
      size = ends[1] - ends[0] +| 1
      line = { String(ends[0] + $0) }
    } else {
      let lines: [String] =
        options.has("e")
        ? options.operands
        : try FilterInput(options.operands, input: input, of: name, &system).lines
      size = lines.count
      line = { lines[$0] }
    }
    let count: Int = max(0, min(size, try options.number("n") ?? size))
    try system.spend(count *| 4)
    var seed = system.uniqueBytes(for: name)
    // A Fisher-Yates shuffle that stores only the positions that have changed. Each hash supplies
    // four random numbers.
    var moved: [Int: Int] = [:]
    for index in 0..<count {
      if index % 4 == 0 { seed = SHA256.bytes(of: seed) }
      let number: UInt64 = seed.dropFirst(index % 4 * 8).prefix(8).reduce(0) {
        $0 << 8 | UInt64($1)
      }
      let other: Int = index + Int(number % UInt64(size - index))
      system.print(line(moved[other] ?? other))
      moved[other] = moved[index] ?? index
    }
    return 0
  }
}
