import Cluster
import Getopt
import Tree

/// `wc`: counts lines, words and bytes.
struct Wc: Command {
  let name = "wc"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    CommandLog.current?.addCounted(input.text, process: system.pid)
    let options = try system.options(
      arguments, of: name, flags: "lwcmL",
      long: ["lines": "l", "words": "w", "bytes": "c", "chars": "m", "max-line-length": "L"])
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    var rows: [(counts: [Int], name: String)] = texts.all.map { file, bytes in
      (counts(of: bytes, options), options.operands.isEmpty ? "" : file)
    }
    if options.operands.count > 1 {
      var total = rows.first.map { $0.counts.map { _ in 0 } } ?? []
      for row in rows { for (index, count) in row.counts.enumerated() { total[index] += count } }
      rows.append((total, "total"))
    }
    let size = texts.all.map { $0.bytes.count }.reduce(0, +)
    var width = String(rows.flatMap(\.counts).max() ?? 0).count
    if rows.first?.counts.count ?? 0 > 1 {
      width = options.operands.isEmpty ? 7 : max(width, String(size).count)
    } else if rows.count == 1 {
      width = 1
    } else {
      width = max(width, String(size).count)
    }
    if system.imageBase.isBusybox, rows.flatMap(\.counts).count > 1 { width = 9 }
    for row in rows {
      let cells = row.counts.map { String($0).leftPadded(to: width) }.joined(separator: " ")
      system.print(row.name.isEmpty ? cells : cells + " " + row.name)
    }
    return texts.status
  }

  private func counts(of bytes: Bytes, _ options: Arguments) -> [Int] {
    let chosen: String = "lwmcL".filter(options.has)
    return (chosen.isEmpty ? "lwc" : chosen).map { letter in
      switch letter {
      case "l": bytes.count { $0 == 10 }
      case "w": bytes.split { $0 == 32 || (9...13).contains($0) }.count
      case "m": bytes.text.unicodeScalars.count { String($0).isValidUTF8 }
      case "c": bytes.count
      default: Lines.split(bytes.text).map(\.unicodeScalars.count).max() ?? 0
      }
    }
  }
}
