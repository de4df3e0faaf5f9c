import Cluster
import Files
import Getopt
import Simulation
import Tree

/// `head`: prints the first lines or bytes of files (GNU coreutils 9.1).
struct Head: IncrementalCommand {
  let name = "head"

  private func parse(_ arguments: [String]) -> Arguments {
    Arguments(
      LineCount.normalizingObsoleteCount(arguments), for: name, flags: "qv", values: "nc",
      long: ["lines": "n", "bytes": "c", "quiet": "q", "verbose": "v"])
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.checked(parse(arguments), of: name)
    let count = try LineCount(
      options["c"] ?? options["n"] ?? "10", of: name, isBytes: options.has("c"))
    if options.has("c"), count.sign != "-", options.operands.count == 1,
      system.isEndlessDevice(options.operands[0])
    {
      system.write(try system.read(device: options.operands[0], count: count.number))
      return 0
    }
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    for (index, (file, bytes)) in texts.all.enumerated() {
      if texts.all.count > 1 || options.has("v"), !options.has("q") {
        system.print((index > 0 ? "\n" : "") + "==> \(file == "-" ? "standard input" : file) <==")
      }
      guard count.sign == "-" else {
        let part: ArraySlice<UInt8> =
          options.has("c") ? bytes.prefix(count.number) : Self.lines(count.number, of: bytes)
        system.noteEarlyExit(isReached: part.count < bytes.count)
        system.write(Bytes(part))
        continue
      }
      if options.has("c") {
        system.write(bytes.dropLast(count.number))
      } else {
        system.write(Bytes(bytes.lines.dropLast(count.number).joined()))
      }
    }
    return texts.status
  }

  private static func lines(_ count: Int, of bytes: Bytes) -> ArraySlice<UInt8> {
    var remaining: Int = count
    return bytes.prefix { byte in
      if remaining == 0 { return false }
      if byte == UInt8(ascii: "\n") { remaining -= 1 }
      return true
    }
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? {
    guard let options = parse(arguments).valid, options.operands.isEmpty, !options.has("c"),
      let count = try? LineCount(options["n"] ?? "10", of: name, isBytes: false), count.sign != "-"
    else { return nil }
    return input.lines.count >= count.number ? .done : .wantsMore
  }
}

/// The argument of `-n` or `-c` for `head` and `tail`: a count with an optional sign.
struct LineCount {
  var sign: Character?
  let number: Int

  init(_ text: String, of program: String, isBytes: Bool) throws(Halt) {
    var digits = text[...]
    if let first = digits.first, first == "-" || first == "+" {
      sign = first
      digits.removeFirst()
    }
    var unit = 1
    switch digits.last {
    case "k", "K": unit = 1024
    case "M": unit = 1 << 20
    case "G": unit = 1 << 30
    case "b": unit = 512
    default: break
    }
    if unit > 1 { digits.removeLast() }
    guard let count = UInt(digits) else {
      throw .exit(1, "\(program): invalid number of \(isBytes ? "bytes" : "lines"): ‘\(text)’")
    }
    number = Int(clamping: count) *| unit
  }

  /// Rewrites the obsolete forms `-5` and `+5` as `-n 5` and `-n +5`.
  static func normalizingObsoleteCount(_ arguments: [String]) -> [String] {
    guard let first = arguments.first, first.count > 1,
      first.hasPrefix("-") || first.hasPrefix("+"),
      first.dropFirst().allSatisfy({ $0.isWholeNumber })
    else { return arguments }
    return ["-n", first.hasPrefix("-") ? String(first.dropFirst()) : first]
      + arguments.dropFirst()
  }
}
