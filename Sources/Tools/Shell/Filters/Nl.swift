import Cluster
import Getopt

/// `nl`: numbers lines.
struct Nl: IncrementalCommand {
  let name = "nl"

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(arguments, of: name, flags: "", values: "bwsnv", ignored: "n")
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    let width = min(100, try options.number("w") ?? 6)
    guard width > 0 else {
      throw .exit(
        1, "nl: invalid line number field width: ‘\(width)’: Numerical result out of range")
    }
    let separator = options["s"] ?? "\t"
    var number = try options.number("v") ?? 1
    for line in texts.lines {
      try system.checkEffort()
      if line.isEmpty, options["b"] != "a" {
        system.print(String(repeating: " ", count: width + separator.count))
        continue
      }
      system.print(String(number).leftPadded(to: width) + separator + line)
      number += 1
    }
    return texts.status
  }

  func progress(_ arguments: [String], input: String) -> FilterProgress? { .wantsMore }
}
