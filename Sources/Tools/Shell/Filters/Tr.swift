import Cluster
import Getopt
import Patterns
import Tree

/// `tr`: translates bytes, even inside a character, as GNU tr and BusyBox do.
struct Tr: IncrementalCommand {
  let name = "tr"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    // Options end at the first operand, so the second set may start with a dash.
    var arguments: [String] = arguments
    if let first = arguments.firstIndex(where: { $0 == "--" || !$0.hasPrefix("-") }),
      arguments[first] != "--"
    {
      arguments.insert("--", at: first)
    }
    let options = try system.options(
      arguments, of: name, flags: "dscC",
      long: ["delete": "d", "squeeze-repeats": "s", "complement": "c"])
    guard let first = options.operands.first else { throw .exit(1, "tr: missing operand") }
    let isComplement = options.has("c") || options.has("C")
    let from: Bytes = try Self.letters(first, &system)
    let second = options.operands.dropFirst().first
    guard options.has("d") || options.has("s") || second != nil else {
      throw .exit(
        1,
        "tr: missing operand after ‘\(first)’\nTwo strings must be given when translating.\nTry 'tr --help' for more information."
      )
    }
    let to: Bytes = try Self.letters(second ?? "", &system)
    var squeezed: Bytes = []
    if options.has("s") { squeezed = second == nil ? from : to }
    let squeezesComplement = second == nil && isComplement
    try system.readInputToEnd()
    try system.spend(input.count / 8)
    // What each byte becomes; nil if it is deleted.
    let table: [UInt8?] = (UInt8.min...UInt8.max).map { byte in
      let index: Int? = from.lastIndex(of: byte)
      guard (index != nil) != isComplement else { return byte }
      if options.has("d") { return nil }
      guard let index, index < to.count else { return to.last ?? byte }
      return to[index]
    }
    let squeezes: Bool = options.has("s")
    var result: Bytes = []
    for byte in input {
      guard let letter = table[Int(byte)] else { continue }
      if squeezes, result.last == letter, squeezed.contains(letter) != squeezesComplement {
        continue
      }
      result.append(letter)
    }
    system.write(result)
    return 0
  }

  /// Expands a set with ranges (`a-z`), classes (`[:upper:]`) and escapes (`\n`).
  private static func letters(_ text: String, _ system: inout System) throws(Halt) -> Bytes {
    var letters: Bytes = []
    var rest: ArraySlice<UInt8> = Escapes.decode(text, octalNeedsZero: false).text.bytes[...]
    try system.spend(rest.count * 64)
    while let first = rest.first {
      let name: ArraySlice<UInt8> = rest.dropFirst(2).prefix(8).prefix { $0 != UInt8(ascii: ":") }
      if rest.starts(with: "[:\(name.text):]".bytes), let ranges = CharacterClass.named(name.text) {
        letters += (0..<128).filter { byte in ranges.contains { $0.contains(Unicode.Scalar(byte)) }
        }
        rest.removeFirst(name.count + 4)
      } else if rest.dropFirst().first == UInt8(ascii: "-"), let last = rest.dropFirst(2).first,
        first <= last
      {
        letters += first...last
        rest.removeFirst(3)
      } else {
        letters.append(rest.removeFirst())
      }
    }
    return letters
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? { .wantsMore }
}
