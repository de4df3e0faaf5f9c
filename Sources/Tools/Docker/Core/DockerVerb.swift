import Cluster
import Flags
import Getopt
import Messages

/// One command of docker: `run`, `network create`.
protocol DockerVerb: Sendable {
  /// The words by which usage lines name it.
  var path: [String] { get }
  /// Other names for it (`container run`).
  var aliases: [[String]] { get }
  /// The rest of the usage line, behind the words: `[OPTIONS] IMAGE [COMMAND] [ARG...]`.
  var arguments: String { get }
  var count: WordCount { get }
  /// The flags that the command acts on. Any other flag of the real command produces a note.
  var flags: [FlagSpec] { get }
  /// Real flags that need no note, because the model behaves as the real command does with them.
  var ineffectiveFlags: [String] { get }
  /// Explanations for the notes, by names such as `--ssh`. Other flags get a general one.
  var flagLimitations: LimitationTable { get }
  /// True where flags end at the first word that is none: the rest belongs to another program.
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

/// How many words a command takes beside its flags.
enum WordCount: Hashable, Sendable {
  case none
  case exactly(Int)
  case atLeast(Int)
  case atMost(Int)
  case any

  /// True where any number of further words may follow.
  var isOpen: Bool { if case .atLeast = self { true } else { false } }

  func problem(_ found: Int, _ title: String) -> String? {
    func words(_ number: Int) -> String { "\(number) argument\(number == 1 ? "" : "s")" }
    switch self {
    case .none: return found == 0 ? nil : "'\(title)' accepts no arguments"
    case .exactly(let number): return found == number ? nil : "'\(title)' requires \(words(number))"
    case .atLeast(let number):
      return found >= number ? nil : "'\(title)' requires at least \(words(number))"
    case .atMost(let number):
      return found <= number ? nil : "'\(title)' requires at most \(words(number))"
    case .any: return nil
    }
  }
}
