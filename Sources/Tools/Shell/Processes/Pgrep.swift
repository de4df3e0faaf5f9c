import Cluster
import Getopt
import Patterns
import Tree

/// `pgrep` finds processes by name or command line, and `pkill` sends them a signal.
struct Pgrep: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var words = arguments[...]
    var signal = "TERM"
    if name == "pkill", let first = words.first, first.hasPrefix("-"),
      let known = ShellInterpreter.signalName(String(first.dropFirst()))
    {
      signal = known
      words.removeFirst()
    }
    let options = try system.options(
      Array(words), of: name, flags: "flaxon", values: "u", long: ["full": "f"], status: 2)
    guard let pattern = options.operands.first else {
      throw .exit(2, "\(name): no matching criteria specified")
    }
    guard
      let expression = try system.regex(options.has("x") ? "^(\(pattern))$" : pattern, .extended)
    else {
      throw .exit(2, "\(name): regex error: \(pattern)")
    }
    var status: Int32 = 1
    let currentPID = system.pid
    var found = system.processTable().filter { entry in
      let text = options.has("f") ? entry.command : entry.name
      return !(entry.target.program == currentPID && entry.name == name)
        && expression.captures(in: text) != nil
    }
    if options.has("o") { found = found.min { $0.startedAt < $1.startedAt }.map { [$0] } ?? [] }
    if options.has("n") {
      found = found.reversed().max { $0.startedAt < $1.startedAt }.map { [$0] } ?? []
    }
    for entry in found {
      if name == "pkill" {
        if try !system.signal(number: entry.number, signal) { continue }
      } else if options.has("l") || options.has("a") {
        system.print("\(entry.number) \(options.has("a") ? entry.command : entry.name)")
      } else {
        system.print("\(entry.number)")
      }
      status = 0
    }
    return status
  }
}
