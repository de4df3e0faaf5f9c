import Tree

/// A program that the shell can run: kubectl, ip, grep.
package protocol Command: Sendable {
  var name: String { get }
  /// True when images have this command beside their own program.
  var isInContainers: Bool { get }
  /// The words that can follow those of a line: `status` after `rollout`.
  func words(after path: [String]) -> [String]
  /// Runs with arguments (the name is not among them) and standard input, and gives back the exit status.
  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32
}

extension Command {
  package func words(after path: [String]) -> [String] { [] }
}

/// A program that knows how manifests are written.
package protocol ManifestReader: Sendable {
  func manifest(_ text: String) -> (value: Value?, problem: String)
}

extension Command {
  package var isInContainers: Bool { true }
}
