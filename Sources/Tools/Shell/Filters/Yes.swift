import Cluster
import Simulation
import Tree

/// `yes`: repeats a line, and exits as if its reader had closed the pipe.
struct Yes: Command {
  let name = "yes"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let text = arguments.isEmpty ? "y" : arguments.joined(separator: " ")
    if system.outputSink == .nowhere || system.isUnattended && system.outputSink == .screen(.output)
    {
      system.print(text)
      try system.use(memory: 0, cpu: 1000)
      try system.sleep(.seconds(1_000_000_000))
    }
    let line: String = text + "\n"
    return try system.print(
      endless: EndlessText(from: name) { size, _ in
        String(repeating: line, count: size / line.bytes.count + 1).bytes
      })
  }
}
