import Cluster
import Tree

/// `tput`. Accepts the color and style capabilities that scripts use, and prints nothing for them.
struct Tput: ImageSpecificCommand {
  let name: String = "tput"

  private static let styles: [Substring] =
    "blink bold civis cnorm dim el op rev rmso rmul setab setaf sgr0 smso smul".split(
      separator: " ")

  func isPresent(_ system: inout System) -> Bool { !system.imageBase.isBusybox }

  func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    guard let capability = arguments.first, Self.styles.contains(capability[...]) else {
      throw system.unsimulated((["tput"] + arguments.prefix(1)).joined(separator: " "))
    }
    return 0
  }
}
