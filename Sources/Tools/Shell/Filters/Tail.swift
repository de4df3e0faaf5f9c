import Cluster
import Getopt
import Simulation
import Tree

/// `tail`: prints the last lines or bytes of files (GNU coreutils 9.1).
struct Tail: Command {
  let name = "tail"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      LineCount.normalizingObsoleteCount(arguments), of: name, flags: "qvfF", values: "ncs",
      long: ["lines": "n", "bytes": "c", "quiet": "q", "follow": "f"], ignored: "sv")
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    let count = try LineCount(
      options["c"] ?? options["n"] ?? "10", of: name, isBytes: options.has("c"))
    for (index, (file, bytes)) in texts.all.enumerated() {
      if texts.all.count > 1, !options.has("q") {
        system.print((index > 0 ? "\n" : "") + "==> \(file == "-" ? "standard input" : file) <==")
      }
      let skipped = max(0, count.number - 1)
      if options.has("c") {
        let part = count.sign == "+" ? bytes.dropFirst(skipped) : bytes.suffix(count.number)
        system.write(Bytes(part))
      } else {
        let lines = bytes.lines
        let part = count.sign == "+" ? lines.dropFirst(skipped) : lines.suffix(count.number)
        system.write(Bytes(part.joined()))
      }
    }
    // Only -F waits for a file to appear.
    if options.has("f"), !options.has("F"), texts.all.isEmpty {
      throw .exit(1, system.imageBase.isBusybox ? "tail: no files" : "tail: no files remaining")
    }
    if options.has("f") || options.has("F"), let file = options.operands.last, file != "/dev/null" {
      try follow(file, texts.all.last?.bytes.count ?? 0, &system)
    } else if options.has("f") || options.has("F") {
      try system.sleep(.seconds(1_000_000_000))
    }
    return texts.status
  }

  /// Prints what is appended to the file, forever. `shown` is its size when following began.
  private func follow(_ file: String, _ shown: Int, _ system: inout System) throws(Halt) {
    var shown = shown
    while true {
      try system.awaitChange(of: file)
      guard let bytes = try system.find(file).bytes else { continue }
      if bytes.count > shown { system.write(Bytes(bytes[shown...])) }
      shown = bytes.count
    }
  }
}
