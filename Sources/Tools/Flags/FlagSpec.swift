import Getopt
import Messages

/// One flag of a command, as pflag declares it.
package struct FlagSpec: Sendable {
  package enum Kind: Hashable, Sendable {
    case bool, string, int, duration
    /// Repeatable, and split at commas.
    case stringList
    /// Repeatable; commas are kept.
    case stringArray
  }

  package let name: String
  package let short: Character?
  package let kind: Kind
  package let defaultValue: String
  /// The value if the flag is given without one (pflag's `NoOptDefVal`). Such a flag never consumes
  /// the next argument.
  package let noOptionDefault: String?
  /// The description for `--help`; empty for a hidden flag.
  package let help: Text

  package init(
    _ name: String, _ short: Character? = nil, _ kind: Kind = .string, default value: String = "",
    noOptionDefault: String? = nil, help: Text = .none
  ) {
    self.name = name
    self.short = short
    self.kind = kind
    self.help = help
    switch kind {
    case .bool:
      defaultValue = value.isEmpty ? "false" : value
      self.noOptionDefault = noOptionDefault ?? "true"
    case .int:
      defaultValue = value.isEmpty ? "0" : value
      self.noOptionDefault = noOptionDefault
    case .duration:
      defaultValue = value.isEmpty ? "0s" : value
      self.noOptionDefault = noOptionDefault
    case .string, .stringList, .stringArray:
      defaultValue = value
      self.noOptionDefault = noOptionDefault
    }
  }

  /// Converts a row of a `FlagTable`. Its value type is `int`, `duration`, `list`, or else a
  /// string.
  package init(_ flag: FlagTable.Flag, default value: String = "") {
    let kind: Kind =
      switch flag.value {
      case nil: .bool
      case "int": .int
      case "duration": .duration
      case "list": .stringArray
      default: .string
      }
    self.init(
      String(flag.names[flag.names.count - 1].dropFirst(2)),
      flag.names.count > 1 ? flag.names[0].last : nil, kind, default: value)
  }

  /// The flag's name in error messages: `-o, --output`, or `--output`.
  package var title: String {
    if let short { "-\(short), --\(name)" } else { "--\(name)" }
  }
}

extension [FlagSpec] {
  /// The flag that a whole argument names, such as `-n` or `--namespace`.
  subscript(typed word: String) -> FlagSpec? {
    first {
      word.hasPrefix("--") ? word.dropFirst(2) == $0.name : word.count == 2 && $0.short == word.last
    }
  }
}

extension FlagTable {
  package var specs: [FlagSpec] { flags.map { FlagSpec($0) } }

  /// The flags that the simulated command acts on.
  package var simulatedSpecs: [FlagSpec] {
    flags.filter { !$0.isIgnored && $0.description == nil }.map { FlagSpec($0) }
  }
}
