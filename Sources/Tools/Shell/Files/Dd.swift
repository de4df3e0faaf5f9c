import Cluster
import Files
import Getopt
import Resources
import Simulation

/// Copies blocks of bytes (`dd if=/dev/zero of=FILE bs=1M count=10`), and says how many.
struct Dd: Command {
  let name = "dd"
  /// Bytes that a file of the model may have from here.
  static let largest = 32 << 20

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    var (source, target, block) = ("", "", 512)
    var count: Int?
    for word in arguments {
      let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
      let value = parts.count > 1 ? parts[1] : ""
      switch parts.first {
      case "if": source = value
      case "of": target = value
      case "bs", "ibs", "obs": block = try Self.size(value)
      case "count": count = try Self.size(value)
      case "status", "conv", "oflag", "iflag", "seek", "skip": break
      default: throw .exit(1, "dd: unrecognized operand ‘\(word)’")
      }
    }
    let isEndless = ["/dev/zero", "/dev/urandom", "/dev/random"].contains(source)
    let (wanted, isTooLarge) = block.multipliedReportingOverflow(by: count ?? 1)
    guard !isTooLarge else { throw .exit(1, "dd: invalid number: ‘\(count ?? 0)’") }
    var bytes = wanted
    if !isEndless {
      let texts = try Texts(source.isEmpty ? [] : [source], input: input, of: name, &system)
      guard !texts.hasFailed else { return 1 }
      let text = texts.joined
      bytes = min(text.utf8.count, count == nil ? .max : wanted)
      try put(
        String(decoding: text.utf8.prefix(bytes), as: UTF8.self), into: target, &system)
    } else if target == "/dev/null" {
      // dd only keeps a CPU busy here, for ever if no count is given.
      try system.use(memory: Int64(min(block, 1 << 30)), cpu: 1000)
      guard count != nil else {
        try system.sleep(.seconds(1_000_000_000))
        return 0
      }
      try system.sleep(Milliseconds(Int64(min(bytes / 2_000_000, 1_000_000_000))))
    } else {
      guard count != nil, bytes <= Self.largest else { throw Self.tooLarge(name, &system) }
      let zeros = [UInt8](repeating: 0, count: bytes)
      try put(String(decoding: zeros, as: UTF8.self), into: target, &system)
    }
    guard !arguments.contains("status=none") else { return 0 }
    let whole = bytes / max(1, block)
    let rest = bytes % max(1, block) == 0 ? 0 : 1
    let unit = HumanSize.text(bytes)
    let seconds = "0.0\(max(1, min(99, bytes / 2_000_000)))"
    system.printError(
      "\(whole)+\(rest) records in\n\(whole)+\(rest) records out\n\(bytes) bytes"
        + (bytes < 1024 ? "" : " (\(unit)\(system.imageBase.isBusybox ? "B" : "iB"))")
        + " copied, \(seconds) s, 2.0 GB/s")
    return 0
  }

  private func put(_ text: String, into target: String, _ system: inout System) throws(Halt) {
    if target == "/dev/null" { return }
    if target.isEmpty { return system.print(text, terminator: "") }
    if let problem = system.writeFile(target, text) {
      let attempt = problem == .noSpace ? "error writing" : "failed to open"
      throw .exit(1, "dd: \(attempt) '\(target)': \(problem.text)")
    }
  }

  /// A number with a unit: `10`, `4k`, `1M`, `1G`.
  static func size(_ text: String) throws(Halt) -> Int {
    let digits = text.prefix(while: \.isWholeNumber)
    let unit: Int? =
      switch text.dropFirst(digits.count) {
      case "", "c": 1
      case "b": 512
      case "k", "K", "KiB": 1 << 10
      case "kB", "KB": 1000
      case "M", "MiB", "m": 1 << 20
      case "MB": 1_000_000
      case "G", "GiB", "g": 1 << 30
      case "GB": 1_000_000_000
      default: nil
      }
    guard let number = Int(digits), number < 1 << 30, let unit else {
      throw .exit(1, "dd: invalid number: ‘\(text)’")
    }
    return number * unit
  }

  static func tooLarge(_ name: String, _ system: inout System) -> Halt {
    system.note("\(name) > 32M", kind: "large files")
    return .exit(1, "\(name): File too large")
  }
}

/// `truncate -s SIZE FILE` and `fallocate -l SIZE FILE`.
struct Truncate: Command {
  let name: String

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let letter: Character = name == "truncate" ? "s" : "l"
    let options = try system.options(
      arguments, of: name, flags: "c", values: String(letter), long: ["size": "s", "length": "l"])
    guard let text = options[letter] else {
      throw .exit(
        1,
        "\(name): you must specify \(letter == "s" ? "either ‘--size’ or ‘--reference’" : "length")"
      )
    }
    let size = try Dd.size(text)
    guard size <= Dd.largest else { throw Dd.tooLarge(name, &system) }
    for file in options.operands {
      var old = ""
      if case .text(let found) = try system.find(file) { old = found }
      let kept = String(decoding: old.utf8.prefix(size), as: UTF8.self)
      let filler = String(repeating: "\0", count: max(0, size - kept.utf8.count))
      if let problem = system.writeFile(file, kept + filler) {
        throw .exit(1, "\(name): cannot open '\(file)' for writing: \(problem.text)")
      }
    }
    return 0
  }
}
