import Cluster
import Flags

/// One command of kubectl: `get`, `rollout status`. Its help text is a `HelpPage`.
package protocol Verb: Sendable {
  /// The command's name, such as `["rollout", "status"]`.
  var path: [String] { get }
  /// Alternatives for the last element of `path`, such as `deploy` in `kubectl create deploy`.
  var aliases: [String] { get }
  /// The command's flags, not including the global ones.
  var flags: [FlagSpec] { get }
  /// Runs the command and returns its exit code.
  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32
}

extension Verb {
  package var aliases: [String] { [] }
  package var flags: [FlagSpec] { [] }
  package var allFlags: [FlagSpec] { flags + FlagSpec.global }
  /// The full command name for usage errors, such as `kubectl rollout status`.
  package var title: String { "kubectl " + path.joined(separator: " ") }

  /// Returns an error that ends with a pointer to the help page (`cmdutil.UsageErrorf`).
  package func usageError(_ message: String) -> Halt {
    .failure("error: \(message)\nSee '\(title) -h' for help and examples")
  }
}
