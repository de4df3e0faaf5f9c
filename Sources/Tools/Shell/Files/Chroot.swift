import Cluster
import Tree

/// `chroot DIRECTORY [COMMAND…]`, only for a node's root file system as a debugging pod mounts it.
/// The command then runs on that node.
struct Chroot: Command {
  let name = "chroot"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard let folder = arguments.first else {
      throw .exit(
        125, "chroot: missing operand\nTry 'chroot --help' for more information.")
    }
    guard system.simulatedFile(folder) == .folder else {
      throw .exit(
        125, "chroot: cannot change root directory to '\(folder)': No such file or directory")
    }
    let words = arguments.count > 1 ? Array(arguments.dropFirst()) : ["sh"]
    guard let node = system.node(mountedAt: system.absolute(folder)) else {
      throw .exit(
        127, "chroot: failed to run command '\(words[0])': No such file or directory")
    }
    var context = system.context
    context.place = .host(node)
    system.standardInput = input
    return try system.run(words.map(shellQuoted).joined(separator: " "), in: context)
  }
}
