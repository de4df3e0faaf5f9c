import Flags
import Messages
import Tree

/// The help text of one command or group, from `Data/help`.
///
/// Each file maps a command to its `summary`, `details`, `usage`, `flags` and `examples`. A text is
/// `[English, Chinese]`, and an example adds its command line. A flag that the command does not
/// describe takes the description of the nearest parent, up to the page `kubectl`. The page
/// `options` describes the global flags.
struct HelpPage {
  typealias Example = (comment: Text, line: String)

  let path: [String]

  var title: String { (["kubectl"] + path).joined(separator: " ") }
  var summary: Text { Text(row: entry?["summary"]) }
  var details: Text { Text(row: entry?["details"]) }
  var usage: String? { entry?["usage"]?.string }
  var examples: [Example] {
    (entry?["examples"]?.array ?? []).map { (Text(row: $0), $0.array?.last?.string ?? "") }
  }

  /// Returns the command's flags, plus any global flags that this page describes differently.
  func flags(of verb: any Verb) -> [FlagSpec] {
    let names: Set<String> = Set(verb.flags.map(\.name))
    let global: [FlagSpec] = FlagSpec.global.filter {
      entry?["flags"]?[$0.name] != nil && !names.contains($0.name)
    }
    return (verb.flags + global).sorted { $0.name.precedes($1.name) }
  }

  func description(of flag: FlagSpec) -> Text {
    if let row = entry?["flags"]?[flag.name] { return Text(row: row) }
    return path.isEmpty ? flag.help : HelpPage(path: path.dropLast()).description(of: flag)
  }

  /// The flags of a command with their descriptions, followed by the remaining global flags.
  static func describedFlags(of verb: (any Verb)?) -> [FlagSpec] {
    var found: [FlagSpec] = []
    for owner in [verb, OptionsVerb()].compactMap({ $0 }) {
      let page = HelpPage(path: owner.path)
      for flag in page.flags(of: owner) where !found.contains(where: { $0.name == flag.name }) {
        found.append(
          FlagSpec(
            flag.name, flag.short, flag.kind, default: flag.defaultValue,
            noOptionDefault: flag.noOptionDefault, help: page.description(of: flag)))
      }
    }
    return found
  }

  private var entry: Value? { Self.entries[path.isEmpty ? "kubectl" : path.joined(separator: " ")] }

  /// The pages by command, parsed on first use.
  static let entries = Fields(
    EmbeddedFiles.paths.filter { $0.hasPrefix("help/") }.flatMap { path -> [(String, Value)] in
      EmbeddedFiles.document(path).object?.map { ($0.key, $0.value) } ?? []
    })
}
