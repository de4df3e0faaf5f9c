import Cluster
import Tree

/// The commands of `containerd` that do not start the daemon.
struct Containerd: Command {
  let name: String = "containerd"
  let isInContainers: Bool = false

  func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    switch arguments {
    case ["--version"], ["-v"]: system.print("containerd github.com/containerd/containerd 1.7.24")
    case ["config", "default"]: system.print(ContainerdSettings.defaults)
    default: throw system.unsimulated(([name] + arguments.prefix(2)).joined(separator: " "))
    }
    return 0
  }
}
