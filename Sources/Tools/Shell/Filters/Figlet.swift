import Cluster
import Getopt
import Tree

/// A stand-in for figlet: prints the text between two lines of `#`, for any font and layout.
struct Figlet: Command {
  let name: String = "figlet"

  func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    let options: Arguments = try system.options(
      arguments, of: name, flags: "cklnoprstxADELNRSWX", values: "dfmwC")
    if options.operands.isEmpty { try system.readInputToEnd() }
    let lines: [String] = Lines.split(
      options.operands.isEmpty ? input.text : options.operands.joined(separator: " "))
    system.note("figlet -f " + (options["f"] ?? "standard"), kind: "figlet fonts")
    guard let width = lines.map(\.count).max() else { return 0 }
    let rule = String(repeating: "#", count: min(width + 4, 80))
    for line in [rule] + lines.map({ "  " + $0 }) + [rule] {
      system.print(line)
      try system.checkEffort()
    }
    return 0
  }
}
