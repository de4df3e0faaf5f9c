import Tree

/// A program that the shell can run: kubectl, ip, grep.
package protocol Command: Sendable {
  var name: String { get }
  /// True if container images have this command in addition to their own program.
  var isInContainers: Bool { get }
  /// The subcommands that can follow `path`, for completion: `status` after `rollout`.
  func words(after path: [String]) -> [String]
  /// Runs the command and returns its exit code. `arguments` does not include the command's name.
  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32
}

extension Command {
  package func words(after path: [String]) -> [String] { [] }
}

/// A command that can parse a manifest's text, returning its value or an error message.
package protocol ManifestReader: Sendable {
  func manifest(_ text: String) -> (value: Value?, problem: String)
}

extension Command {
  package var isInContainers: Bool { true }
}
