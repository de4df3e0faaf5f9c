import Cluster
import Getopt
import Tree

/// `diff`: compares two files, in GNU diff's normal or unified (`-u`) format.
struct Diff: Command {
  let name = "diff"

  func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "uqNbBwir", values: "U",
      long: ["unified": "u", "brief": "q", "new-file": "N"], status: 2, ignored: "NbBwir")
    guard options.operands.count == 2 else {
      throw .exit(2, "diff: missing operand after '\(options.operands.last ?? "diff")'")
    }
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    guard !texts.hasFailed else { return 2 }
    let first: Bytes = texts.all[0].bytes
    let second: Bytes = texts.all[1].bytes
    if first == second { return 0 }
    let names = options.operands
    // GNU diff looks for a NUL in the first block of each file.
    if (first.prefix(4_096) + second.prefix(4_096)).contains(0), !options.has("q") {
      let subject: String = system.imageBase.isBusybox ? "Files" : "Binary files"
      system.print("\(subject) \(names[0]) and \(names[1]) differ")
      return 1
    }
    let old: [String] = Self.lines(of: first)
    let new: [String] = Self.lines(of: second)
    let difference = LineDifference(old, new)
    try system.spend(difference.steps / 4)
    if options.has("q") {
      system.print("Files \(names[0]) and \(names[1]) differ")
    } else if options.has("u") || options.has("U") || system.imageBase.isBusybox {
      system.print("--- \(names[0])\n+++ \(names[1])")
      system.print(difference.unified(context: try options.number("U") ?? 3), terminator: "")
    } else {
      for hunk in difference.changes { printNormal(hunk, old, new, &system) }
    }
    return 1
  }

  /// A last line without a newline carries diff's remark, so it differs from the same line with one.
  private static func lines(of bytes: Bytes) -> [String] {
    bytes.lines.map {
      $0.last == 10 ? $0.dropLast().text : $0.text + "\n\\ No newline at end of file"
    }
  }

  private func printNormal(
    _ hunk: LineDifference.Change, _ old: [String], _ new: [String], _ system: inout System
  ) {
    func range(_ range: Range<Int>) -> String {
      if range.isEmpty { return String(range.lowerBound) }
      return range.count == 1
        ? String(range.lowerBound + 1) : "\(range.lowerBound + 1),\(range.upperBound)"
    }
    let letter: String =
      switch (hunk.old.isEmpty, hunk.new.isEmpty) {
      case (true, _): "a"
      case (false, true): "d"
      case (false, false): "c"
      }
    system.print(range(hunk.old) + letter + range(hunk.new))
    for line in old[hunk.old] { system.print("< " + line) }
    if letter == "c" { system.print("---") }
    for line in new[hunk.new] { system.print("> " + line) }
  }
}
