import Cluster
import Simulation

/// `yes`: repeats a line, and exits as if its reader had closed the pipe.
struct Yes: Command {
  let name = "yes"

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let text = arguments.isEmpty ? "y" : arguments.joined(separator: " ")
    if system.outputSink == .nowhere || system.isUnattended && system.outputSink == .screen(.output)
    {
      system.print(text)
      try system.use(memory: 0, cpu: 1000)
      try system.sleep(.seconds(1_000_000_000))
    }
    // A pipe carries a stage's complete output, so a large number of lines stands in for infinity.
    let count = max(1, min(10_000, 1_000_000 / (text.utf8.count + 1)))
    system.print(Lines.join(Array(repeating: text, count: count)), terminator: "")
    return 141
  }
}
