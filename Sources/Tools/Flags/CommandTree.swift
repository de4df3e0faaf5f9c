import Getopt
import Messages
import Tree

/// A program's subcommands, indexed by path: the words that name one, such as `rollout status`. A
/// path that only has subcommands, such as `rollout`, is a group.
package struct CommandTree<Command: Sendable>: Sendable {
  /// The command or group that a line names.
  package struct Match {
    /// The path, with aliases resolved. Empty for the program itself.
    package var path: [String] = []
    /// Nil for a group and for the program itself.
    package var command: Command?
    /// The line without the words of the path.
    package var arguments: [String]
    /// The first positional argument, which is not a subcommand.
    package var firstArgument: String?
  }

  private let entries: [(path: [String], command: Command)]
  /// The first entry with each path, including the paths that end with an alias.
  private var indices: [[String]: Int] = [:]
  /// The paths that have subcommands.
  private var parents: Set<[String]> = []
  private let groupAliases: [String: String]

  /// - Parameters:
  ///   - paths: a command's paths, all of which completion offers.
  ///   - aliases: other last words for a command, which completion does not offer.
  ///   - groupAliases: the name of a group for each of its aliases.
  package init(
    _ commands: [Command], paths: (Command) -> [[String]],
    aliases: (Command) -> [String] = { _ in [] }, groupAliases: [String: String] = [:]
  ) {
    entries = commands.flatMap { command in paths(command).map { ($0, command) } }
    self.groupAliases = groupAliases
    for (index, (path, command)) in entries.enumerated().reversed() {
      indices[path] = index
      for alias in aliases(command) { indices[Array(path.dropLast()) + [alias]] = index }
      for length in path.indices { parents.insert(Array(path.prefix(length))) }
    }
  }

  package subscript(path: [String]) -> Command? { indices[path].map { entries[$0].command } }

  /// The words that can follow a path, each once and in byte order.
  package func words(after path: [String]) -> [String] {
    entries.filter { $0.path.count > path.count && $0.path.starts(with: path) }
      .map { $0.path[path.count] }.sorted { $0.precedes($1) }
      .reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }

  package func hasSubcommands(_ path: [String]) -> Bool { parents.contains(path) }

  /// Matches the leading words of a line, stopping at the first that is not a subcommand.
  package func match(_ words: [String]) -> Match {
    walk(words) { $0.arguments.indices.first }
  }

  /// Searches a line like Cobra: flags can come before and between the subcommands, and a flag that
  /// is not known yet is assumed to take a value.
  /// - Parameter flags: returns the flags of the command found so far.
  package func find(
    _ line: [String], skipsEmptyWords: Bool = true, flags: (Command?) -> [FlagSpec]
  ) -> Match {
    walk(line) { match in
      let specs: [FlagSpec] = flags(match.command)
      var words = match.arguments[...]
      while let word = words.popFirst(), word != "--" {
        if word.hasPrefix("-"), word.hasPrefix("--") || word.count == 2, !word.contains("=") {
          if specs[typed: word]?.noOptionDefault == nil { _ = words.popFirst() }
        } else if word.isEmpty ? !skipsEmptyWords : !word.hasPrefix("-") {
          return words.startIndex - 1
        }
      }
      return nil
    }
  }

  /// The "Did you mean this?" text that Cobra appends to an unknown command error. Empty if no name
  /// is similar.
  /// - Parameter names: the candidates; nil for the top-level commands.
  package func suggestions(for word: String, among names: [String]? = nil) -> String {
    let lines: [String] = (names ?? words(after: []))
      .filter { $0.hasPrefix(word) || EditDistance.between(word, $0) <= 2 }.map { "\t\($0)\n" }
    return lines.isEmpty ? "" : "\n\nDid you mean this?\n" + lines.joined()
  }

  /// - Parameter next: returns the index of the argument that can be the next subcommand.
  private func walk(_ line: [String], next: (Match) -> Int?) -> Match {
    var match = Match(arguments: line)
    while let position = next(match) {
      let word: String = match.arguments[position]
      let path: [String] = match.path + [groupAliases[word] ?? word]
      let entry = indices[path].map { entries[$0] }
      guard entry != nil || hasSubcommands(path) else {
        match.firstArgument = word
        break
      }
      match.path = entry?.path ?? path
      match.command = entry?.command
      match.arguments.remove(at: position)
    }
    return match
  }
}

extension CommandTree<FlagTable> {
  /// The subcommands of a program that have a table.
  package init(_ tables: FlagTables, of program: String) {
    self.init(tables.commands(of: program).map { tables[program + " " + $0] }) {
      [$0.command.split(separator: " ").dropFirst().map(String.init)]
    }
  }
}

extension LimitationTable {
  /// The limitation for the longest prefix of `words` that has one, trying at most `depth` words.
  package func command(_ words: [String], depth: Int) -> Limitation? {
    (1...depth).reversed().lazy.compactMap { self[words.prefix($0).joined(separator: " ")] }.first
  }
}
