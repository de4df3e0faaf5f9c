import Messages

/// The flags, subcommands or settings of one real command. The table distinguishes a typo from a
/// real flag that is not simulated, and describes what the real flag does.
package struct FlagTable: Sendable {
  package struct Flag: Sendable {
    /// Its names as they are typed, such as `-a` and `--all`.
    package let names: [String]
    /// The type of its value, which is empty for text. Nil if it takes no value.
    package let value: String?
    /// True if the simulated command accepts the flag and ignores it.
    package let isIgnored: Bool
    /// A sentence that says what the real flag does.
    package let description: Text?
  }

  package let command: String
  package internal(set) var flags: [Flag] = []

  package subscript(name: String) -> Flag? { flags.first { $0.names.contains(name) } }

  package func contains(_ name: String) -> Bool { self[name] != nil }

  /// The names that begin with `prefix`, or only `prefix` if it is a name, as in getopt_long(3).
  package func completions(of prefix: String) -> [String] {
    contains(prefix) ? [prefix] : flags.flatMap(\.names).filter { $0.hasPrefix(prefix) }
  }

  /// The description of a name, or of the first pattern that matches it.
  package func description(of name: String) -> Text? {
    (self[name] ?? flags.first { Self.matches(name, pattern: $0.names[0]) })?.description
  }

  /// A row for each description.
  /// - Parameter naming: returns the name to list, or nil to leave it out.
  package func rows(
    instead: Text, naming: (String) -> String? = { $0 }
  ) -> [LimitationTable.Row] {
    var groups: [(names: [String], real: Text)] = []
    for flag in flags {
      let names: [String] = flag.names.compactMap(naming)
      guard let real = flag.description, !names.isEmpty else { continue }
      if groups.last?.real != real { groups.append(([], real)) }
      groups[groups.count - 1].names += names
    }
    return groups.map { LimitationTable.Row($0.names, real: $0.real, instead: instead) }
  }

  private static func matches(_ name: String, pattern: String) -> Bool {
    guard let star = pattern.utf8.firstIndex(of: UInt8(ascii: "*")) else { return false }
    return name.hasPrefix(pattern[..<star]) && name.hasSuffix(pattern[star...].dropFirst())
  }
}
