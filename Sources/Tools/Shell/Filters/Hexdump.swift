import Cluster
import Getopt
import Tree

/// `xxd`, `hexdump -C` and `hd`: print bytes in hexadecimal.
struct Hexdump: Command {
  let name: String

  static let all: [any Command] = ["xxd", "hexdump", "hd"].map { Hexdump(name: $0) }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: name == "xxd" ? "pu" : "Cv", values: "nls", ignored: "su")
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    var bytes = texts.bytes
    if let limit = try options.number(name == "xxd" ? "l" : "n") {
      bytes = Array(bytes.prefix(max(0, limit)))
    }
    try system.spend(bytes: bytes.count * 4)
    func hex(_ byte: UInt8) -> String { String(byte, radix: 16).leftPadded(to: 2, with: "0") }
    func number(_ offset: Int) -> String { String(offset, radix: 16).leftPadded(to: 8, with: "0") }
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
