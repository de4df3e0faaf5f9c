import Simulation
import Tree

/// The flags and positional arguments of a parsed command line. Flags are looked up by long name.
package struct ParsedFlags: Sendable {
  /// The positional arguments, including those after `--`.
  package internal(set) var positional: [String] = []
  /// The number of positional arguments before `--`; nil if there is no `--`.
  package internal(set) var dashIndex: Int?
  package let specs: [FlagSpec]
  /// The values of each flag that is set, in command-line order, by the flag's name.
  package var given: [String: [String]] = [:]
  /// The names of the flags that are set, in order of first appearance.
  package var order: [String] = []

  package init(_ specs: [FlagSpec]) { self.specs = specs }

  /// The words after `--`.
  package var afterDash: [String]? { dashIndex.map { Array(positional.dropFirst($0)) } }
  /// The words before `--`.
  package var beforeDash: [String] { dashIndex.map { Array(positional.prefix($0)) } ?? positional }

  private func spec(_ name: String) -> FlagSpec? { specs.first { $0.name == name } }

  package func isSet(_ name: String) -> Bool { given[name] != nil }
  package func isKnown(_ name: String) -> Bool { spec(name) != nil }

  package func string(_ name: String) -> String {
    given[name]?.last ?? spec(name)?.defaultValue ?? ""
  }

  package func bool(_ name: String) -> Bool { FlagText.bool(string(name)) ?? false }

  package func int(_ name: String) -> Int { FlagText.int(string(name)) ?? 0 }

  package func duration(_ name: String) -> GoDuration {
    (try? GoDuration(parsing: string(name))) ?? GoDuration(nanoseconds: 0)
  }

  package func list(_ name: String) -> [String] {
    guard let values = given[name] else {
      let text = spec(name)?.defaultValue ?? ""
      return text.isEmpty ? [] : text.split(separator: ",").map(String.init)
    }
    guard spec(name)?.kind == .stringList else { return values }
    return values.flatMap { CommaSeparated.split($0) }
  }

  /// True if `--filename` or `--kustomize` supplies the objects.
  package var hasFiles: Bool {
    !list("filename").isEmpty || isKnown("kustomize") && !string("kustomize").isEmpty
  }

  /// A copy in which the flag is not set.
  package func without(_ name: String) -> ParsedFlags {
    var flags = self
    flags.given[name] = nil
    return flags
  }

  /// The value of `--dry-run`.
  package var dryRun: DryRun {
    switch string("dry-run") {
    case "client", "unchanged": .client
    case "server": .server
    case let word: FlagText.bool(word) == true ? .client : .none
    }
  }
}

/// Whether `--dry-run` stops a write in the client or in the server; `none` performs the write.
package enum DryRun: Hashable, Sendable {
  case none, client, server

  /// The suffix after the verb in `pod/x created (dry run)`.
  package var suffix: String {
    switch self {
    case .none: ""
    case .client: " (dry run)"
    case .server: " (server dry run)"
    }
  }
}

/// Parses flag values as Go does.
package enum FlagText {
  /// As `strconv.ParseBool`.
  package static func bool(_ text: String) -> Bool? {
    switch text {
    case "1", "t", "T", "true", "TRUE", "True": true
    case "0", "f", "F", "false", "FALSE", "False": false
    default: nil
    }
  }

  /// As `strconv.ParseInt` with base 0.
  package static func int(_ text: String) -> Int? {
    var digits = text[...]
    var sign = ""
    if let first = digits.first, first == "-" || first == "+" {
      sign = String(first)
      digits = digits.dropFirst()
    }
    guard digits.first?.isASCII == true, digits.first != "-", digits.first != "+" else {
      return nil
    }
    let lower = digits.lowercased()
    for (prefix, radix) in [("0x", 16), ("0b", 2), ("0o", 8), ("0", 8)]
    where lower.hasPrefix(prefix) && lower.count > prefix.count {
      return Int(sign + lower.dropFirst(prefix.count), radix: radix)
    }
    return Int(sign + digits)
  }
}

/// Splits a list value as pflag does, as CSV: a quoted element may contain commas.
package enum CommaSeparated {
  package static func split(_ text: String) -> [String] {
    if text.isEmpty { return [] }
    var values: [String] = []
    var value = ""
    var isQuoted = false
    var characters = Array(text)[...]
    while let character = characters.popFirst() {
      switch character {
      case "\"" where isQuoted && characters.first == "\"":
        value.append("\"")
        characters.removeFirst()
      case "\"" where isQuoted || value.isEmpty: isQuoted.toggle()
      case "," where !isQuoted:
        values.append(value)
        value = ""
      default: value.append(character)
      }
    }
    return values + [value]
  }
}
