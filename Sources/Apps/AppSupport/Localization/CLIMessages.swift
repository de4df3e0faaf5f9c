import CourseFormat
import Messages
import Terminal
import Typography

/// The program's own messages, in the requested language: `--lang`, else the locale's.
package enum CLIMessages {
  /// The value of `--lang`.
  static let flag: String? = {
    let words = CommandLine.arguments
    return words.firstIndex(of: "--lang").flatMap { $0 + 1 < words.count ? words[$0 + 1] : nil }
      ?? words.first { $0.hasPrefix("--lang=") }.map { String($0.dropFirst(7)) }
  }()

  package static let language: Language =
    flag.flatMap(Language.init(typed:)) ?? Languages.ofLocale

  /// A message on standard error, at the terminal's width.
  package static func message(_ text: String) {
    let profile = TerminalProfile.current()
    Output.message(
      profile.isErrorTerminal ? laidOut(text, columns: TerminalProfile.current().columns) : text)
  }

  /// Reports a problem that does not end the program.
  package static func warn(path: String? = nil, _ text: Text) {
    message(ExitError(path: path, text).message + "\n")
  }

  /// A text for standard output: at the terminal's width, or as it is for a pipe.
  package static func fitted(_ text: String) -> String {
    let profile = TerminalProfile.current()
    return profile.isOutputTerminal ? laidOut(text, columns: profile.columns) : text
  }

  /// The text at the terminal's width, what stands behind an option or a command in a column of its own.
  package static func laidOut(_ text: String, columns: Int) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
      let isUsage = line.contains(" [-") || line.contains(" [<")
      let indent = isUsage ? 4 : meaningColumn(of: line) ?? line.prefix { $0 == " " }.count
      // `[--lang <lang>]` stays together.
      let held = isUsage ? String(line).replacing(" <", with: "\u{A0}<") : String(line)
      return held.folded(
        width: columns, continuation: String(repeating: " ", count: min(indent, columns / 2))
      )
      .map { $0.replacing("\u{A0}", with: " ") }
    }
    .joined(separator: "\n")
  }

  /// Where a row's meaning begins: `  --seed <seed>   The seed …`; nil for a line that is no such row.
  private static func meaningColumn(of line: Substring) -> Int? {
    guard line.hasPrefix("  "), !line.hasPrefix("   ") else { return nil }
    guard let gap = line.dropFirst(2).firstRange(of: "  ") else { return nil }
    let meaning = line[gap.lowerBound...].drop { $0 == " " }
    return meaning.isEmpty ? nil : line[..<meaning.startIndex].displayWidth
  }
}
