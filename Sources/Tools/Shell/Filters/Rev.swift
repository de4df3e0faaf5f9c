import Cluster
import Tree

/// `rev`: reverses the characters of each line.
struct Rev: IncrementalCommand {
  let name = "rev"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let texts = try FilterInput(arguments, input: input, of: name, &system)
    for line in texts.lines {
      system.print(String(line.reversed()))
      try system.checkEffort()
    }
    return texts.status
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? { .wantsMore }
}
