import Cluster
import Flags
import Getopt
import Messages

/// A docker subcommand, such as `run` or `network create`.
protocol DockerVerb: Sendable {
  /// The subcommand's main name, such as `["network", "create"]`.
  var path: [String] { get }
  /// Its other names, such as `["container", "run"]`.
  var aliases: [[String]] { get }
  /// The usage line after the name, such as `[OPTIONS] IMAGE [COMMAND] [ARG...]`.
  var arguments: String { get }
  /// The number of positional arguments that it accepts.
  var count: PositionalCount { get }
  /// The flags that the command acts on. Any other flag of the real command produces a note.
  var flags: [FlagSpec] { get }
  /// Real flags that are ignored without a note, because they would not change the simulated
  /// result.
  var ineffectiveFlags: [String] { get }
  /// Specific notes for unsimulated flags, by names such as `--ssh`. Other flags get a general
  /// note.
  var flagLimitations: LimitationTable { get }
  /// True if flag parsing stops at the first positional argument, as in `docker run IMAGE ls -l`.
  var stopsAtWord: Bool { get }
  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32
}

extension DockerVerb {
  var aliases: [[String]] { [] }
  var flags: [FlagSpec] { [] }
  var ineffectiveFlags: [String] { [] }
  var flagLimitations: LimitationTable { DockerLimitations.flags }
  var stopsAtWord: Bool { false }
  var title: String { "docker " + path.joined(separator: " ") }

  /// The flags of the real command that this one does not declare.
  var unsimulatedFlags: [FlagSpec] {
    let declared = flags.map(\.name)
    return FlagTables.docker[title].specs.filter { !declared.contains($0.name) }
  }
}

/// The number of positional arguments that a command accepts.
enum PositionalCount: Hashable, Sendable {
  case none
  case exactly(Int)
  case atLeast(Int)
  case atMost(Int)
  case any

  /// True for `atLeast`, whose error message Docker words differently.
  var isOpen: Bool { if case .atLeast = self { true } else { false } }

  /// The error message if the command `title` does not accept `found` arguments.
  func problem(_ found: Int, _ title: String) -> String? {
    func phrase(_ number: Int) -> String { "\(number) argument\(number == 1 ? "" : "s")" }
    switch self {
    case .none: return found == 0 ? nil : "'\(title)' accepts no arguments"
    case .exactly(let number):
      return found == number ? nil : "'\(title)' requires \(phrase(number))"
    case .atLeast(let number):
      return found >= number ? nil : "'\(title)' requires at least \(phrase(number))"
    case .atMost(let number):
      return found <= number ? nil : "'\(title)' requires at most \(phrase(number))"
    case .any: return nil
    }
  }
}
