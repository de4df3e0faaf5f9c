import Cluster
import Files
import Getopt
import Hashing
import Tree

/// Lines of several files side by side, or those of one in a row (`-s`).
struct Paste: Command {
  let name = "paste"

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "s", values: "d", long: ["serial": "s", "delimiters": "d"])
    let texts = try Texts(options.operands, input: input, of: name, &system)
    let mark = (options["d"] ?? "\t").replacing("\\n", with: "\n")
    let columns = texts.all.map { Lines.split($0.text) }
    if options.has("s") {
      for lines in columns { system.print(lines.joined(separator: mark)) }
      return texts.status
    }
    // `paste - -` takes its lines in turn.
    let isOne = columns.count > 1 && options.operands.allSatisfy { $0 == "-" }
    let count = isOne ? columns.count : 1
    let height = (columns.map(\.count).max() ?? 0) + count - 1
    for row in 0..<height / count {
      try system.spend()
      let cells = columns.indices.map { column in
        let place = isOne ? row * count + column : row
        return columns[column].indices.contains(place) ? columns[column][place] : ""
      }
      system.print(cells.joined(separator: mark))
    }
    return texts.status
  }
}

/// Lines, words or numbers (`-i 1-6`) in another order.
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
      lines = try Texts(options.operands, input: input, of: name, &system).lines
    }
    try system.spend(bytes: lines.count * 8)
    var seed = system.uniqueBytes(for: name)
    let count = min(lines.count, try options.number("n") ?? lines.count)
    for place in 0..<max(0, count) {
      if place % 4 == 0 { seed = SHA256.bytes(of: seed) }
      let number = seed[place % 4 * 8..<place % 4 * 8 + 6].reduce(0) { $0 << 8 | Int($1) }
      lines.swapAt(place, place + number % (lines.count - place))
      system.print(lines[place])
    }
    return 0
  }
}

/// `cmp`: compares two files byte for byte.
struct Cmp: Command {
  let name = "cmp"

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(arguments, of: name, flags: "sl", status: 2)
    guard options.operands.count == 2 else { throw .exit(2, "cmp: missing operand") }
    let texts = try Texts(options.operands, input: input, of: name, &system)
    guard !texts.hasFailed else { return 2 }
    let first = Array(texts.all[0].text.utf8)
    let second = Array(texts.all[1].text.utf8)
    if first == second { return 0 }
    if options.has("s") { return 1 }
    if let place = zip(first, second).enumerated().first(where: { $0.element.0 != $0.element.1 }) {
      let line = first[..<place.offset].count { $0 == 10 } + 1
      system.print(
        "\(options.operands[0]) \(options.operands[1]) differ: char \(place.offset + 1), line \(line)"
      )
    } else {
      system.printError("cmp: EOF on \(options.operands[first.count < second.count ? 0 : 1])")
    }
    return 1
  }
}

/// Bytes in hexadecimal digits: `xxd`, `hexdump -C`, `hd`.
struct Hexdump: Command {
  let name: String

  static let all: [any Command] = ["xxd", "hexdump", "hd"].map { Hexdump(name: $0) }

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: name == "xxd" ? "pu" : "Cv", values: "nls", ignored: "su")
    let texts = try Texts(options.operands, input: input, of: name, &system)
    var bytes = Array(texts.joined.utf8)
    if let limit = try options.number(name == "xxd" ? "l" : "n") {
      bytes = Array(bytes.prefix(max(0, limit)))
    }
    try system.spend(bytes: bytes.count * 4)
    func hex(_ byte: UInt8) -> String { String(byte, radix: 16).leftPadded(to: 2, with: "0") }
    func number(_ place: Int) -> String { String(place, radix: 16).leftPadded(to: 8, with: "0") }
    if options.has("p") {
      for start in stride(from: 0, to: bytes.count, by: 30) {
        system.print(bytes[start..<min(start + 30, bytes.count)].map(hex).joined())
      }
      return texts.status
    }
    for start in stride(from: 0, to: bytes.count, by: 16) {
      let row = Array(bytes[start..<min(start + 16, bytes.count)])
      let text = String(
        decoding: row.map { (32...126).contains($0) ? $0 : UInt8(ascii: ".") }, as: UTF8.self)
      if name == "xxd" {
        let pairs = stride(from: 0, to: row.count, by: 2).map {
          row[$0..<min($0 + 2, row.count)].map(hex).joined()
        }
        system.print(
          "\(number(start)): \(pairs.joined(separator: " ").rightPadded(to: 39))  \(text)")
      } else {
        let halves = [row.prefix(8), row.dropFirst(8)].map { half in
          half.map(hex).joined(separator: " ").rightPadded(to: 23)
        }
        system.print("\(number(start))  \(halves[0])  \(halves[1])  |\(text)|")
      }
    }
    if name != "xxd", !bytes.isEmpty { system.print(number(bytes.count)) }
    return texts.status
  }
}
