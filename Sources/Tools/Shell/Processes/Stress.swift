import Cluster
import Simulation
import Tree

/// `stress`, which generates load for testing resource limits. It accepts the options of two
/// images: `--vm 1 --vm-bytes 150M --cpu 1` for polinux/stress, and `-mem-total 150Mi -cpus 2` for
/// vish/stress.
struct Stress: Command {
  let name = "stress"
  /// Only its own images have it.
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var cpu: Int64 = 0
    var workers: Int64 = 0
    var bytes: Int64 = 256 << 20
    var seconds: Int64 = 0
    var total: Int64 = 0
    var rest = arguments[...]
    while let word = rest.popFirst() {
      let value = rest.first ?? ""
      switch word {
      case "--cpu", "-c", "-cpus", "--cpus": cpu = Self.count(value) ?? 1
      case "--vm", "-m": workers = Self.count(value) ?? 1
      case "--vm-bytes": bytes = Self.bytes(value) ?? bytes
      case "-mem-total", "--mem-total": total = Self.bytes(value) ?? 0
      case "--timeout", "-t": seconds = min(Int64(value.filter(\.isWholeNumber)) ?? 0, Self.forever)
      case "--io", "-i", "--hdd", "-d": system.note("stress " + word, kind: "ignored options")
      case "-q", "--quiet", "-v", "--verbose", "--vm-hang", "--vm-keep", "-logtostderr": continue
      default:
        if word.hasPrefix("-"), !word.hasPrefix("-mem-alloc-") {
          system.note("stress " + word, kind: "ignored options")
        }
        continue
      }
      if !rest.isEmpty { rest.removeFirst() }
    }
    // vish/stress is a different program, which keeps running even without options.
    if total == 0, !system.isInImage(of: "vish/") {
      if cpu == 0, workers == 0 {
        throw .exit(
          1,
          "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ..."
        )
      }
      system.print(
        "stress: info: [1] dispatching hogs: \(cpu) cpu, 0 io, \(workers) vm, 0 hdd")
      total = workers *| bytes
    } else {
      system.print(
        "Allocating \"\(total)\" memory, in \"4Ki\" chunks, with a 1ms sleep between allocations")
    }
    try system.sleep(Milliseconds(500))
    // No machine has this much, so a larger demand has the same effect.
    try system.use(memory: min(total, 1 << 50), cpu: min(cpu +| workers, 10_000) * 1000)
    try system.sleep(.seconds(seconds > 0 ? seconds : Self.forever))
    system.print("stress: info: [1] successful run completed in \(seconds)s")
    return 0
  }

  /// A number of seconds that is longer than any session.
  private static let forever: Int64 = 1_000_000_000

  /// Parses a number of workers.
  private static func count(_ text: String) -> Int64? {
    Int64(text).map { max(0, $0) }
  }

  private static func bytes(_ text: String) -> Int64? {
    let digits = text.prefix(while: \.isWholeNumber)
    let unit: Int64? =
      switch text.dropFirst(digits.count).first {
      case "K", "k": 1 << 10
      case "M", "m": 1 << 20
      case "G", "g": 1 << 30
      case nil, "B", "b": 1
      default: nil
      }
    guard !digits.isEmpty, let unit else { return nil }
    return (Int64(digits) ?? .max) *| unit
  }
}
