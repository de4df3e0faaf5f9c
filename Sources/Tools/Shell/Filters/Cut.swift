import Cluster
import Getopt
import Tree

/// `cut`: selects fields or characters from each line.
struct Cut: IncrementalCommand {
  let name = "cut"

  private func parse(_ arguments: [String]) -> Arguments {
    // Options that have only a long name use the placeholder letters `!` and `,`.
    Arguments(
      arguments, for: name, flags: "sn!", values: "dfcb,",
      long: [
        "delimiter": "d", "fields": "f", "characters": "c", "bytes": "b", "only-delimited": "s",
        "output-delimiter": ",", "complement": "!",
      ])
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.checked(parse(arguments), of: name)
    guard let list = options["f"] ?? options["c"] ?? options["b"] else {
      throw .exit(
        1,
        "cut: you must specify a list of bytes, characters, or fields\nTry 'cut --help' for more information."
      )
    }
    let ranges = try ranges(list, options)
    let delimiter = options["d"] ?? "\t"
    guard delimiter.unicodeScalars.count == 1, let separator = delimiter.unicodeScalars.first else {
      throw .exit(
        1,
        "cut: the delimiter must be a single character\nTry 'cut --help' for more information.")
    }
    if options.has(","), !options.has("f") {
      system.note("cut --output-delimiter without -f", kind: "ignored options")
    }
    let isComplement: Bool = options.has("!")
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    for line in texts.lines {
      try system.spend(line.utf8.count * (8 + ranges.count) / 64)
      guard options["f"] != nil else {
        // In GNU cut and BusyBox, -c counts bytes too.
        let kept = line.bytes.enumerated().filter { index, _ in
          ranges.contains { $0.contains(index + 1) } != isComplement
        }
        system.write(kept.map(\.element) + [10])
        continue
      }
      let fields = line.unicodeScalars.split(separator: separator, omittingEmptySubsequences: false)
      if fields.count < 2 {
        if !options.has("s") { system.print(line) }
        continue
      }
      let chosen = fields.enumerated().filter { index, _ in
        ranges.contains { $0.contains(index + 1) } != isComplement
      }
      system.print(chosen.map { String($0.element) }.joined(separator: options[","] ?? delimiter))
    }
    return texts.status
  }

  private func ranges(_ list: String, _ options: Arguments) throws(Halt) -> [ClosedRange<Int>] {
    let unit = options["f"] != nil ? "field" : "byte/character"
    var ranges: [ClosedRange<Int>] = []
    for piece in list.split(whereSeparator: { $0 == "," || $0 == " " }) {
      let ends = piece.split(separator: "-", omittingEmptySubsequences: false)
      let low = ends[0].isEmpty ? 1 : Int(ends[0])
      var high: Int? = low
      if ends.count > 1 { high = ends[1].isEmpty ? Int.max : Int(ends[1]) }
      guard let low, let high, ends.count <= 2, piece != "-" else {
        throw .exit(
          1, "cut: invalid \(unit) value ‘\(piece)’\nTry 'cut --help' for more information.")
      }
      guard low > 0 else {
        throw .exit(
          1,
          "cut: \(unit == "field" ? "fields" : "byte/character positions") are numbered from 1\nTry 'cut --help' for more information."
        )
      }
      guard low <= high else {
        throw .exit(
          1, "cut: invalid decreasing range\nTry 'cut --help' for more information.")
      }
      ranges.append(low...high)
    }
    return ranges
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? { .wantsMore }
}
