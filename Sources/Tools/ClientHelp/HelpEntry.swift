import Messages

/// A command or flag from the files in `Data`, which have one on each line:
///
///     COMMAND [ARGUMENTS] | English | Chinese | example | example ...
///       name [VALUE] | English | Chinese
///       -n, --name [VALUE] | English | Chinese
///
/// A bare name describes a `FlagSpec` of the command or of any command below it. A flag that is
/// written with its dashes has no `FlagSpec`, and is listed as written.
struct HelpEntry: Sendable {
  let syntax: String
  let text: Text
  let examples: [String]
  private(set) var flags: [HelpEntry] = []

  static let all: [HelpEntry] = EmbeddedFiles.paths.flatMap { file -> [HelpEntry] in
    RowFile(file, text: EmbeddedFiles.text).read(into: [HelpEntry]()) { entries, row in
      let fields: [String] = try row.cells(" | ", count: 3...Int.max).map(\.text)
      let entry = HelpEntry(
        syntax: fields[0], text: Text(fields[1], fields[2]), examples: Array(fields[3...]))
      if row.isIndented {
        guard !entries.isEmpty else { throw row.problem("a flag without a command") }
        entries[entries.count - 1].flags.append(entry)
      } else {
        entries.append(entry)
      }
    }
  }

  /// The words that name a command.
  var path: [String] {
    syntax.split(separator: " ").prefix { $0.first?.isLowercase == true }.map(String.init)
  }

  /// A flag's long name, or its letter if it has none.
  var name: String {
    let word: Substring = syntax.split(separator: " ").first { $0.last != "," } ?? ""
    return String(word.drop { $0 == "-" }.prefix { $0 != "[" })
  }
}
