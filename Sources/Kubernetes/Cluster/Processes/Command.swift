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

extension Sequence<[String]> {
  /// The words that come next in those paths that begin with the given one, each once and in byte order.
  package func words(after path: [String]) -> [String] {
    var words = compactMap { other in
      other.count > path.count && other.starts(with: path) ? other[path.count] : nil
    }
    words.sort { $0.precedes($1) }
    return words.reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }
}

/// A program that knows how manifests are written.
package protocol ManifestReader: Sendable {
  func manifest(_ text: String) -> (value: Value?, problem: String)
}

extension Command {
  package var isInContainers: Bool { true }
}
