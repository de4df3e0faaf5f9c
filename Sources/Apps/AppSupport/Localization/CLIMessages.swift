import CourseFormat
import Messages
import Terminal
import Typography

/// The program's own messages, in the requested language: `--lang`, else the locale's.
package enum CLIMessages {
  /// The value of `--lang`.
  static let flag: String? = {
    let arguments = CommandLine.arguments
    return arguments.firstIndex(of: "--lang").flatMap {
      $0 + 1 < arguments.count ? arguments[$0 + 1] : nil
    }
      ?? arguments.first { $0.hasPrefix("--lang=") }.map { String($0.dropFirst(7)) }
  }()

  package static let language: Language =
    flag.flatMap(Language.init(typed:)) ?? Languages.ofLocale

  /// Writes a message to standard error, wrapped to the terminal's width.
  package static func message(_ text: String) {
    let profile = TerminalProfile.current()
    Output.message(
      profile.isErrorTerminal ? laidOut(text, columns: TerminalProfile.current().columns) : text)
  }

  /// Reports a problem that does not end the program.
  package static func warn(path: String? = nil, _ text: Text) {
    message(ExitError(path: path, text).message + "\n")
  }

  /// Wraps text to the terminal's width, or returns it unchanged if standard output is not a
  /// terminal.
  package static func fitted(_ text: String) -> String {
    let profile = TerminalProfile.current()
    return profile.isOutputTerminal ? laidOut(text, columns: profile.columns) : text
  }

  /// Wraps text to a width. In a help row, the description of an option or a command stays in its
  /// own column.
  package static func laidOut(_ text: String, columns: Int) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
      let isUsage = line.contains(" [-") || line.contains(" [<")
      let indent = isUsage ? 4 : descriptionColumn(of: line) ?? line.prefix { $0 == " " }.count
      // A no-break space keeps `[--lang <lang>]` on one line.
      let protected = isUsage ? String(line).replacing(" <", with: "\u{A0}<") : String(line)
      return protected.folded(
        width: columns, continuation: String(repeating: " ", count: min(indent, columns / 2))
      )
      .map { $0.replacing("\u{A0}", with: " ") }
    }
    .joined(separator: "\n")
  }

  /// Returns the column at which the description starts in a help row such as `--seed <seed>   The
  /// seed`. Returns nil for any other line.
  private static func descriptionColumn(of line: Substring) -> Int? {
    guard line.hasPrefix("  "), !line.hasPrefix("   ") else { return nil }
    guard let gap = line.dropFirst(2).firstRange(of: "  ") else { return nil }
    let description = line[gap.lowerBound...].drop { $0 == " " }
    return description.isEmpty ? nil : line[..<description.startIndex].displayWidth
  }
}
