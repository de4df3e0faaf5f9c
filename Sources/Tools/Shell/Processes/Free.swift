import Cluster
import Getopt
import Tree

/// `free` (procps): prints a machine's memory usage.
struct Free: Command {
  let name = "free"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "bkmghtw", long: ["human": "h", "mebi": "m", "gibi": "g"],
      ignored: "tw")
    let (total, used) = system.memory()
    let cache = min(total - used, total / 6)
    let isBusybox = system.imageBase.isBusybox
    func text(_ bytes: Int64) -> String {
      if options.has("h") {
        if isBusybox { return HumanSize.tenths(bytes) }
        return HumanSize.text(Int(bytes)) + (bytes >= 1024 ? "i" : "B")
      }
      let unit: Int64 =
        if options.has("b") {
          1
        } else if options.has("m") {
          1 << 20
        } else if options.has("g") {
          1 << 30
        } else {
          1 << 10
        }
      return String(bytes / unit)
    }
    // BusyBox's first column is one character narrower.
    let width = isBusybox ? 11 : 12
    func line(_ title: String, _ cells: [String]) -> String {
      title.rightPadded(to: 8) + (cells.first ?? "").leftPadded(to: width)
        + cells.dropFirst().map { $0.leftPadded(to: 12) }.joined()
    }
    system.print(
      line("", ["total", "used", "free", "shared", "buff/cache", "available"]))
    let cells = [total, used, total - used - cache, 1 << 20, cache, total - used].map(text)
    system.print(line("Mem:", cells))
    system.print(line("Swap:", [text(0), text(0), text(0)]))
    return 0
  }
}
