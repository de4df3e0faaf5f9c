import Cluster
import Flags

/// One command of helm: `install`, `repo add`.
protocol HelmVerb: Sendable {
  /// The command's name, such as `["repo", "add"]`.
  var path: [String] { get }
  /// Alternatives for the last element of `path`, such as `ls` in `helm ls`.
  var aliases: [String] { get }
  /// The command's flags, not including the global ones.
  var flags: [FlagSpec] { get }
  /// Its arguments as the usage line shows them: `[NAME] [CHART]`.
  var usage: String { get }
  /// The number of arguments that it accepts, which is checked before it runs.
  var arguments: ClosedRange<Int> { get }
  /// Runs with its arguments in `flags.positional`, and returns the exit code.
  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32
}

extension HelmVerb {
  var aliases: [String] { [] }
  var flags: [FlagSpec] { [] }
  var allFlags: [FlagSpec] { flags + HelmFlags.global }
  var title: String { "helm " + path.joined(separator: " ") }

  func checkArgumentCount(_ count: Int) throws(Halt) {
    if arguments.contains(count) { return }
    let limit: Int = count < arguments.lowerBound ? arguments.lowerBound : arguments.upperBound
    let noun: String = "\(limit) argument\(limit == 1 ? "" : "s")"
    let problem: String =
      if limit == 0 {
        "accepts no arguments"
      } else if arguments.lowerBound == arguments.upperBound {
        "requires " + noun
      } else if count < limit {
        "requires at least " + noun
      } else {
        "accepts at most " + noun
      }
    let line: String = [title, usage, "[flags]"].filter { !$0.isEmpty }.joined(separator: " ")
    throw .helm("\"\(title)\" \(problem)\n\nUsage:  \(line)")
  }
}

extension Halt {
  /// Prints `Error: MESSAGE` and exits with 1.
  static func helm(_ message: String) -> Halt { .failure("Error: " + message) }

  /// An error with more context in front: `Error: PREFIX: MESSAGE`.
  func wrapped(_ prefix: String) -> Halt { helmMessage.map { .helm(prefix + ": " + $0) } ?? self }

  /// Returns the message of a Helm error so that the caller can handle it. Rethrows any other halt,
  /// such as a suspension.
  func recovered() throws(Halt) -> String {
    guard let message = helmMessage else { throw self }
    return message
  }

  /// The error message without `Error: `. Nil if this halt is a suspension or an interruption.
  var helmMessage: String? {
    guard case .exit(1, let text) = self else { return nil }
    return text.lowercased().hasPrefix("error: ") ? String(text.dropFirst(7)) : text
  }
}
