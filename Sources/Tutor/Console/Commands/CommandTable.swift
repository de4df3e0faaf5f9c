import Messages

/// A command that needs I/O, so the driver runs it outside the session. The transcript does not
/// record its output.
package enum DriverCommand: Hashable, Sendable {
  case quit, exit, view, transcript, glossary, progress, ask
  /// The lessons with the learner's saved progress.
  case lessonList
  /// Runs a subcommand of kubestep, and then returns to the session.
  case subcommand(String)
}

/// The tutor commands of one session type, `Owner`.
///
/// Each session type has one table, which is the source for command dispatch, `help`, completion
/// and the command reference in the manual.
package struct CommandTable<Owner>: Sendable {
  package typealias Action = @Sendable (inout Owner, _ argument: String) -> Void
  /// Splits a line that is not a control word into a command name and its argument.
  package typealias Syntax = @Sendable (String) -> (name: String, argument: String)?

  /// A line goes to `driver` first, then to `action`, and otherwise to the console.
  package struct Row: Sendable {
    package let command: TutorCommand
    package let driver: DriverCommand?
    /// False to hide the command from help, as for one that this session type only refuses.
    let isListed: Bool
    package let action: Action?

    package init(
      _ command: TutorCommand, driver: DriverCommand? = nil, isListed: Bool = true,
      action: Action? = nil
    ) {
      self.command = command
      self.driver = driver
      self.isListed = isListed
      self.action = action
    }

    /// A command that only this mode has, and that ignores its argument.
    package init(
      _ names: String..., aliases: [String] = [], summary: Text,
      arguments: TutorCommand.Arguments = .none, action: @escaping @Sendable (inout Owner) -> Void
    ) {
      let command = TutorCommand(
        names: names, aliases: aliases, summary: summary, usage: summary, arguments: arguments)
      self.init(command) { owner, _ in action(&owner) }
    }
  }

  package let rows: [Row]
  private let syntax: Syntax

  package init(_ rows: [Row], syntax: @escaping Syntax = { _ in nil }) {
    self.rows = rows
    self.syntax = syntax
  }

  package var commands: [TutorCommand] { rows.filter(\.isListed).map(\.command) }
  /// The names of the commands that the session itself runs.
  package var actionNames: [String] { rows.filter { $0.action != nil }.flatMap(\.command.names) }

  package func row(named name: String) -> Row? { rows.first { $0.command.isNamed(name) } }

  /// The action that a line runs, with the command's primary name and its argument. An alias that
  /// is also a `ControlWord` matches only if `ControlWord.find` accepts the whole line.
  package func find(_ line: String) -> (name: String, argument: String, run: Action)? {
    let control: (word: ControlWord, argument: String)? = ControlWord.find(line)
    guard let (name, argument) = control.map({ ($0.word.rawValue, $0.argument) }) ?? syntax(line),
      let row = row(named: name), let action = row.action,
      control != nil || row.command.names.contains(name) || ControlWord(rawValue: name) == nil
    else { return nil }
    return (row.command.name, argument, action)
  }

  /// The driver's command that a line begins with.
  package func driverCommand(in line: String) -> (command: DriverCommand, arguments: [String])? {
    let text: String = ControlWord.find(line).map { "\($0.word.rawValue) \($0.argument)" } ?? line
    let words: [String] = text.split(whereSeparator: \.isWhitespace).map(String.init)
    return words.first.flatMap { row(named: $0.narrowed)?.driver }
      .map { ($0, Array(words.dropFirst())) }
  }
}
