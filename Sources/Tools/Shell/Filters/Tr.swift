import Cluster
import Getopt
import Patterns

/// `tr`: translates characters.
struct Tr: IncrementalCommand {
  let name = "tr"

  func run(
    _ arguments: [String], input: String, _ system: inout System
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
    let from: [Unicode.Scalar] = try Self.letters(first, &system)
    let second = options.operands.dropFirst().first
    guard options.has("d") || options.has("s") || second != nil else {
      throw .exit(
        1,
        "tr: missing operand after ‘\(first)’\nTwo strings must be given when translating.\nTry 'tr --help' for more information."
      )
    }
    let to: [Unicode.Scalar] = try Self.letters(second ?? "", &system)
    var squeezed: [Unicode.Scalar] = []
    if options.has("s") { squeezed = second == nil ? from : to }
    let squeezesComplement = second == nil && isComplement
    try system.readInputToEnd()
    try system.spend(input.utf8.count / 64 * (8 + from.count + to.count))
    var result = String.UnicodeScalarView()
    for scalar in input.unicodeScalars {
      let index = from.lastIndex(of: scalar)
      let isChosen = (index != nil) != isComplement
      var letter = scalar
      if isChosen {
        if options.has("d") { continue }
        if let last = to.last {
          letter = isComplement ? last : index.map { $0 < to.count ? to[$0] : last } ?? last
        }
      }
      if options.has("s"), result.last == letter, squeezed.contains(letter) != squeezesComplement {
        continue
      }
      result.append(letter)
    }
    system.print(String(result), terminator: "")
    return 0
  }

  /// Expands a set with ranges (`a-z`), classes (`[:upper:]`) and escapes (`\n`).
  private static func letters(_ text: String, _ system: inout System) throws(Halt) -> [Unicode
    .Scalar]
  {
    var scalars: [Unicode.Scalar] = []
    let source = Array(Escapes.decode(text, octalNeedsZero: false).text.unicodeScalars)
    var index = 0
    while index < source.count {
      if source[index] == "[", index + 1 < source.count, source[index + 1] == ":",
        let end = source[(index + 2)...].firstIndex(of: ":"), end + 1 < source.count,
        source[end + 1] == "]",
        let ranges = CharacterClass.named(
          String(scalars: source[(index + 2)..<end]))
      {
        for range in ranges { scalars += Self.all(range) }
        index = end + 2
      } else if index + 2 < source.count, source[index + 1] == "-",
        source[index] <= source[index + 2]
      {
        try system.spend(bytes: Int(source[index + 2].value - source[index].value) * 4)
        scalars += all(source[index]...source[index + 2])
        index += 3
      } else {
        scalars.append(source[index])
        index += 1
      }
    }
    return scalars
  }

  private static func all(_ range: ClosedRange<Unicode.Scalar>) -> [Unicode.Scalar] {
    (range.lowerBound.value...range.upperBound.value).compactMap(Unicode.Scalar.init)
  }

  func progress(_ arguments: [String], input: String) -> FilterProgress? { .wantsMore }
}
