import Flags
import Messages
import Typography

/// The `--help` of a command of a simulated client other than kubectl.
package struct HelpPage {
  package var aliases: [String] = []
  /// The subcommands, each with the path of its entry.
  package var commands: [(name: String, path: [String])]
  package var usage: String
  /// The flags that the command declares, with their descriptions.
  package private(set) var flags: [FlagSpec] = []
  private let entry: HelpEntry?
  private var options: [HelpEntry]
  private let globalOptions: [HelpEntry]

  /// The page of the longest command that `words` begin with. The first word is the program.
  /// - Parameter inherits: true if the flags of the commands above it also apply.
  package init(_ words: [String], flags specs: [FlagSpec] = [], inherits: Bool = false) {
    // `ancestors` includes the command itself. `commands` gets only the nearest descendants.
    let all = HelpEntry.all.filter { $0.syntax.hasPrefix(words[0]) }.map { ($0.path, $0) }
    let length: Int = all.map { zip($0.0, words).prefix { $0 == $1 }.count }.max() ?? 1
    let path: [String] = Array(words.prefix(length))
    let ancestors: [HelpEntry] = all.filter { path.starts(with: $0.0) }.map(\.1)
    let descendants: [[String]] = all.map(\.0).filter { $0.count > length && $0.starts(with: path) }
    entry = ancestors.last { $0.path == path }
    usage = entry?.syntax ?? path.joined(separator: " ") + " COMMAND"
    commands = descendants.filter { name in
      !descendants.contains { $0 != name && name.starts(with: $0) }
    }
    .map { ($0.dropFirst(length).joined(separator: " "), $0) }
    let declared: [HelpEntry] = entry?.flags.filter { $0.syntax.hasPrefix("-") } ?? []
    options = declared
    globalOptions = ancestors.flatMap(\.flags).filter { flag in
      inherits && flag.syntax.hasPrefix("-") && !declared.contains { $0.name == flag.name }
    }
    let known: [(String, HelpEntry)] = ancestors.flatMap(\.flags).map { ($0.name, $0) }
    for spec in specs {
      let found: HelpEntry? = known.last { $0.0 == spec.name }?.1
      var text: Text = found?.text ?? .none
      flags.append(FlagSpec(spec.name, spec.short, spec.kind, help: text))
      if !["", "false", "0", "0s"].contains(spec.defaultValue) {
        let value: String = spec.defaultValue
        text = Text("\(text.english) Default: \(value).", "\(text.chinese)默认为 \(value)。")
      }
      let value: Substring = spec.kind == .bool ? "" : found?.syntax.drop { $0 != " " } ?? ""
      options.append(HelpEntry(syntax: spec.title + value, text: text, examples: []))
    }
  }

  /// The placeholders in the usage, such as `IMAGE` and `[ARG...]`.
  package var operands: [String] {
    usage.split(separator: " ").drop { $0.allSatisfy { $0.isLowercase || $0 == "-" } }
      .filter { $0 != "[OPTIONS]" }.map(String.init)
  }

  /// Every long flag on the page, with the placeholder of its value.
  package var listedFlags: [(spec: FlagSpec, value: String)] {
    (options + globalOptions).filter { $0.name.count > 1 }.map { option in
      let words: [Substring] = option.syntax.split(separator: " ")
      let value: String = words.drop { $0.first == "-" }.joined(separator: " ")
      let short: Character? = words[0].last == "," ? words[0].dropLast().last : nil
      let name: String = option.name
      let listed = FlagSpec(name, short, value.isEmpty ? .bool : .string, help: option.text)
      return (flags.first { $0.name == name } ?? listed, value)
    }
  }

  package static func summary(of path: [String]) -> Text {
    let start: String = path.joined(separator: " ")
    return HelpEntry.all.first { $0.syntax.hasPrefix(start) && $0.path == path }?.text ?? .none
  }

  package func text(_ language: Language) -> String {
    let width: Int = 80
    func section(_ english: String, _ chinese: String, _ lines: [String]) -> [String] {
      lines.isEmpty ? [] : [Text(english + ":", chinese + "：")[language]] + lines
    }
    func rows(_ flags: [HelpEntry]) -> [String] {
      let sorted: [HelpEntry] = flags.sorted { $0.name.lowercased() < $1.name.lowercased() }
      return Definitions.lines(sorted.map { ($0.syntax, $0.text[language]) }, width: width)
    }
    let summaries: [(String, String)] = commands.sorted { $0.name < $1.name }.map { name, path in
      (name, Self.summary(of: path)[language])
    }
    let label: String = Text("Usage:  ", "用法：  ")[language]
    let names: String = aliases.joined(separator: ", ")
    let parts: [[String]] = [
      usage.wrapped(width: width, indent: label, continuation: "        "),
      entry?.text[language].wrapped(width: width) ?? [],
      section("Aliases", "别名", names.isEmpty ? [] : names.wrapped(width: width, indent: "  ")),
      section("Commands", "命令", Definitions.lines(summaries, width: width)),
      section("Options", "选项", rows(options)),
      section("Global options", "全局选项", rows(globalOptions)),
      section("Examples", "示例", (entry?.examples ?? []).map { "  " + $0 }),
    ]
    return parts.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }.joined(separator: "\n\n")
  }
}
