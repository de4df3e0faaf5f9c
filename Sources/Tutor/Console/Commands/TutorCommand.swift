import Messages
import Typography

/// A tutor command's names, help text and kind of arguments.
package struct TutorCommand: Sendable {
  /// What Tab offers after the command.
  package enum Arguments: Sendable {
    case none, machines, objects, programs, branches, marks, commands, lessons, terms, answers
    case words([String])
  }

  package let names: [String]
  /// Names that are not listed. A `ControlWord` among them counts only as a whole line.
  package var aliases: [String] = []
  package let summary: Text
  /// The text of `help NAME`.
  package let usage: Text
  package var arguments: Arguments = .none

  package var name: String { names[0] }

  package func isNamed(_ word: String) -> Bool { names.contains(word) || aliases.contains(word) }

  package func with(alias: String) -> TutorCommand {
    var command: TutorCommand = self
    command.aliases.append(alias)
    return command
  }
}

extension TutorCommand {
  /// - Parameter usage: the summary by default.
  package init(
    _ names: String..., aliases: [String] = [], summary: Text, usage: Text? = nil,
    arguments: Arguments = .none
  ) {
    self.init(
      names: names, aliases: aliases, summary: summary, usage: usage ?? summary,
      arguments: arguments)
  }

  init(_ verb: any ConsoleVerb) {
    self.init(
      names: verb.names, summary: verb.summary, usage: verb.usage, arguments: verb.arguments)
  }
}

extension [TutorCommand] {
  package func named(_ word: String) -> TutorCommand? { first { $0.isNamed(word) } }

  /// The names and summaries in two columns.
  package func listing(_ language: Language, columns: Int) -> String {
    let rows: [(String, String)] = map { ($0.names.joined(separator: ", "), $0.summary[language]) }
    return Definitions.lines(rows, width: columns).map { $0 + "\n" }.joined()
  }
}
