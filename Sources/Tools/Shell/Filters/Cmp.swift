import Cluster
import Getopt
import Tree

/// `cmp`: compares two files byte for byte.
struct Cmp: Command {
  let name = "cmp"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(arguments, of: name, flags: "sl", status: 2)
    guard options.operands.count == 2 else { throw .exit(2, "cmp: missing operand") }
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    guard !texts.hasFailed else { return 2 }
    let first = texts.all[0].bytes
    let second = texts.all[1].bytes
    if first == second { return 0 }
    if options.has("s") { return 1 }
    if let difference = zip(first, second).enumerated().first(where: {
      $0.element.0 != $0.element.1
    }) {
      let line = first[..<difference.offset].count { $0 == 10 } + 1
      system.print(
        "\(options.operands[0]) \(options.operands[1]) differ: char \(difference.offset + 1), line \(line)"
      )
    } else {
      system.printError("cmp: EOF on \(options.operands[first.count < second.count ? 0 : 1])")
    }
    return 1
  }
}
