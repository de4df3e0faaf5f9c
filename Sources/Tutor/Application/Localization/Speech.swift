import Console
import FoundationEssentials
import Glibc
import Resources
import Terminal
import Typography

/// The program's own messages, in the requested language: `--lang`, else the locale's.
enum Speech {
  static let language: Language = {
    let words = CommandLine.arguments
    let flag =
      words.firstIndex(of: "--lang").flatMap { $0 + 1 < words.count ? words[$0 + 1] : nil }
      ?? words.first { $0.hasPrefix("--lang=") }.map { String($0.dropFirst(7)) }
    return flag.flatMap(Language.init(rawValue:)) ?? Languages.ofLocale
  }()

  /// A message on standard error, at the terminal's width.
  static func message(_ text: String) {
    let profile = TerminalProfile.current()
    let text = spoken(text)
    Output.message(
      profile.isErrorTerminal ? laidOut(text, columns: TerminalProfile.current().columns) : text)
  }

  /// A text for standard output: at the terminal's width, or as it is for a pipe.
  static func fitted(_ text: String) -> String {
    let profile = TerminalProfile.current()
    return profile.isOutputTerminal ? laidOut(text, columns: profile.columns) : text
  }

  /// Help and messages, which the argument parser and the commands write in English, line by line.
  static func spoken(_ text: String) -> String {
    guard language == .chinese else { return text }
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { line($0) }
      .joined(separator: "\n")
  }

  /// A Chinese sentence with the list at its end, `现有：a, b`, joined by the enumeration comma.
  private static func enumerated(_ sentence: String) -> String {
    guard
      let start = ["有：", "可以是 ", "导出为 "].compactMap({ sentence.lastRange(of: $0) }).first?
        .upperBound
    else { return sentence }
    return String(sentence[..<start]) + String(sentence[start...]).replacing(", ", with: "、")
  }

  private static func line(_ line: Substring) -> String {
    if let whole = ProgramPhrases.chinese.translated(String(line)) { return enumerated(whole) }
    for (english, chinese) in ProgramPhrases.heads where line.hasPrefix(english) {
      return chinese + self.line(line.dropFirst(english.count))
    }
    // `  --lang <lang>    en or zh-Hans.`: what stands behind the blanks.
    guard line.hasPrefix("  ") || line.hasPrefix("-"),
      let end = line.dropFirst(2).firstRange(of: "  ")
    else {
      return String(line)
    }
    let meaning = line[end.upperBound...].drop { $0 == " " }
    // `The seed of everything random. (default: 1)`
    let given = meaning.lastRange(of: " (default").map { meaning[$0.lowerBound...] } ?? ""
    let sentence = String(meaning.dropLast(given.count))
    guard !sentence.isEmpty, let other = ProgramPhrases.chinese.translated(sentence) else {
      return String(line)
    }
    let value = given.dropFirst(" (default".count).dropFirst(2).dropLast()
    // `learn (default)`: the replacement is as wide, so that the column stays.
    return String(line[..<meaning.startIndex]).replacing(" (default)", with: "（默认）  ") + other
      + (given.isEmpty ? "" : value.isEmpty ? "（默认）" : "（默认：\(value)）")
  }

  /// The text at the terminal's width, what stands behind an option or a command in a column of its own.
  static func laidOut(_ text: String, columns: Int) -> String {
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

extension StringProtocol {
  fileprivate func lastRange(of other: String) -> Range<Index>? {
    ranges(of: other).last
  }
}
