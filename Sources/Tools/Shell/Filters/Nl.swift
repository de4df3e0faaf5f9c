import Cluster
import Getopt
import Tree

/// `nl`: numbers lines.
struct Nl: IncrementalCommand {
  let name = "nl"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(arguments, of: name, flags: "", values: "bwsnv", ignored: "n")
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    let width: Int = try options.number("w") ?? 6
    guard width > 0 else {
      throw .exit(
        1, "nl: invalid line number field width: ‘\(width)’: Numerical result out of range")
    }
    let separator = options["s"] ?? "\t"
    guard let first = Int(options["v"] ?? "1") else {
      throw .exit(1, "nl: invalid starting line number: ‘\(options["v"] ?? "")’")
    }
    var number = Int128(first)
    for line in texts.lines {
      try system.spend(bytes: width)
      if line.isEmpty, options["b"] != "a" {
        system.print(String(repeating: " ", count: width + separator.count))
        continue
      }
      guard number <= Int.max else { throw .exit(1, "nl: line number overflow") }
      system.print(String(number).leftPadded(to: width) + separator + line)
      number += 1
    }
    return texts.status
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? { .wantsMore }
}
