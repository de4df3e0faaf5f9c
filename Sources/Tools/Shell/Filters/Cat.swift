import Cluster
import Getopt
import Tree

/// `cat`: concatenates files. `less` and `more` do the same, and ignore their options.
struct Cat: IncrementalCommand {
  var name = "cat"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let arguments =
      name == "cat" ? arguments : arguments.filter { !$0.hasPrefix("-") && !$0.hasPrefix("+") }
    let options = try system.options(
      arguments, of: name, flags: "nbsAEeTtuv", long: ["number": "n", "number-nonblank": "b"],
      ignored: "seTtv")
    if system.writesToPipe, arguments.count == 1, system.isEndlessDevice(arguments[0]) {
      return try system.print(endless: system.content(ofDevice: arguments[0]))
    }
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    var bytes: Bytes = texts.bytes
    if options.has("A") { bytes = bytes.flatMap(Self.visible) }
    if options.has("n") || options.has("b") || options.has("E") || options.has("A") {
      var number = 0
      var result: Bytes = []
      for line in bytes.lines {
        if options.has("n") || (options.has("b") && line != [10]) {
          number += 1
          result += (String(number).leftPadded(to: 6) + "\t").bytes
        }
        let showsLineEnds = options.has("E") || options.has("A")
        result += showsLineEnds && line.last == 10 ? line.dropLast() + "$\n".bytes : line
      }
      bytes = result
    }
    if !bytes.isEmpty { system.write(bytes) }
    return texts.status
  }

  /// A byte in the `^` and `M-` notation of `-A`.
  private static func visible(_ byte: UInt8) -> [UInt8] {
    let low: UInt8 = byte & 127
    if byte == 10 { return [byte] }
    return (byte > 127 ? Array("M-".utf8) : [])
      + (low < 32 || low == 127 ? [UInt8(ascii: "^"), low ^ 64] : [low])
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? {
    arguments.allSatisfy { $0.hasPrefix("-") } ? .wantsMore : nil
  }
}

/// `tac`: prints the lines of each file in reverse order.
struct Tac: Command {
  let name = "tac"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let texts = try FilterInput(
      system.options(arguments, of: name, flags: "").operands, input: input, of: name, &system)
    for (_, bytes) in texts.all { system.write(Bytes(bytes.lines.reversed().joined())) }
    return texts.status
  }
}
