import Cluster
import Flags

/// One command of kubectl: `get`, `rollout status`. Its help text is a `HelpPage`.
package protocol Verb: Sendable {
  /// The words that name it.
  var path: [String] { get }
  /// Other last words for it (`kubectl create deploy`).
  var aliases: [String] { get }
  /// Its own flags; the global ones come on top.
  var flags: [FlagSpec] { get }
  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32
}

extension Verb {
  package var aliases: [String] { [] }
  package var flags: [FlagSpec] { [] }
  package var allFlags: [FlagSpec] { flags + FlagSpec.global }
  /// `kubectl rollout status`, as usage errors name the command.
  package var title: String { "kubectl " + path.joined(separator: " ") }

  /// `error: …` and the line that sends the reader to the help, as `cmdutil.UsageErrorf`.
  package func usageError(_ message: String) -> Halt {
    .failure("error: \(message)\nSee '\(title) -h' for help and examples")
  }
}
