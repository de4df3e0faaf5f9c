import Cluster
import Getopt
import Tree

/// `diff`: compares two files, in GNU diff's normal or unified (`-u`) format.
struct Diff: Command {
  let name = "diff"

  func run(_ arguments: [String], input: String, _ system: inout System) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "uqNbBwir", values: "U",
      long: ["unified": "u", "brief": "q", "new-file": "N"], status: 2, ignored: "NbBwir")
    guard options.operands.count == 2 else {
      throw .exit(2, "diff: missing operand after '\(options.operands.last ?? "diff")'")
    }
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    guard !texts.hasFailed else { return 2 }
    let old = Lines.split(texts.all[0].text)
    let new = Lines.split(texts.all[1].text)
    let difference = LineDifference(old, new)
    try system.spend(difference.steps / 4)
    if difference.changes.isEmpty { return 0 }
    let names = options.operands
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
