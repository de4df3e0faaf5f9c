import Console
import Shell
import Typography

/// Breaks shell text into rows that keep their meaning when they are pasted.
///
/// A row is continued with `\`, and only between words. Anything that cannot be continued stays on
/// one line for the terminal to wrap: a long word, a here-document, a comment, a tutor command or
/// SQL.
struct CommandLayout {
  private static let programs: Set<String> = Set(
    Console.shell.names + ["for", "while", "until", "if", "k"])

  let columns: Int
  /// The text before the first row, such as a prompt.
  let prefix: String

  /// True if the text starts with the name of a program or a tutor command.
  static func isCommand(_ text: String) -> Bool {
    let name = String(text.prefix { !$0.isWhitespace })
    return isShell(text) || name == "kubestep" || Verbs.words.contains(name)
  }

  /// True if the console would pass this line to the shell.
  private static func isShell(_ line: String) -> Bool {
    let words: [String] = line.split(separator: " ").drop { $0 == "$" }.map(String.init)
    guard let first = words.first, Verbs.find(first, words) == nil else { return false }
    let name: Substring = first.prefix { $0.isUppercase || $0.isNumber || $0 == "_" }
    return programs.contains(first) || first.hasPrefix(name + "=") || first.hasPrefix("./")
  }

  /// The rows of a code block; nil unless it is a script.
  func rows(ofBlock lines: [String]) -> [String]? {
    let text: String = lines.joined(separator: "\n")
    let first: String = lines.first { !$0.isEmpty && $0.first != "#" } ?? ""
    return Self.isCommand(first) && Shell.isComplete(text) ? rows(of: text) : nil
  }

  func rows(of text: String) -> [String] {
    let margin = String(repeating: " ", count: prefix.displayWidth)
    var rest: Substring = text[...]
    var rows: [String] = []
    var isContinued: Bool = false
    repeat {
      let words: [String] = Self.takeLine(&rest)
      let start: String = rows.isEmpty ? prefix : margin
      let whole: String = words.joined(separator: " ")
      let fits: Bool = (start + whole.prefix { $0 != "\n" }).displayWidth <= columns
      let canBreak: Bool = isContinued || Self.isShell(whole)
      rows +=
        fits || !canBreak ? [start + whole] : fold(words, start, margin + "  ", isContinued)
      isContinued = canBreak && words.last == "\\"
    } while !rest.isEmpty
    return rows
  }

  /// Breaks one line into rows that end with `\`.
  ///
  /// - Parameters:
  ///   - start: the text before the first row.
  ///   - indent: the text before each later row.
  ///   - isContinued: true if the line itself continues the previous one.
  private func fold(_ words: [String], _ start: String, _ indent: String, _ isContinued: Bool)
    -> [String]
  {
    let groups: [String] = Self.groups(of: words, width: columns - indent.count - 2)
    var lead: String = start + String(repeating: " ", count: words.prefix(while: \.isEmpty).count)
    var row: String = groups.first ?? ""
    var rows: [String] = []
    for (index, group) in groups.enumerated().dropFirst() {
      let width: Int = group.prefix { $0 != "\n" }.displayWidth + (index + 1 < groups.count ? 2 : 0)
      // Do not break after `ssh`: `ssh \` would be the tutor's command, which cannot be continued.
      if (lead + row).displayWidth + 1 + width <= columns
        || rows.isEmpty && !isContinued && !Self.isShell(row + " \\")
      {
        row += " " + group
        continue
      }
      rows.append(lead + row + " \\")
      lead = width > columns ? indent : String(indent.prefix(columns - width))
      row = group
    }
    return rows + [lead + row]
  }

  /// Groups a flag with its value, and an operator with its operand, if a row has room for both.
  private static func groups(of words: [String], width: Int) -> [String] {
    var groups: [String] = []
    for word in words where !word.isEmpty {
      let last: String = groups.last ?? ""
      let isFlag: Bool = last.first == "-" && !last.contains(where: { " =".contains($0) })
      let isOperator: Bool = ["|", "||", "&&", "<", ">", ">>", "2>", "&>"].contains(last)
      let isOperand: Bool = word.first.map { !"-|&<>".contains($0) } ?? false
      let fits: Bool = last.displayWidth + 1 + word.displayWidth <= width
      if (isFlag || isOperator) && isOperand && fits || word == "\\" && !groups.isEmpty {
        groups[groups.count - 1] += " " + word
      } else {
        groups.append(word)
      }
    }
    return groups
  }

  /// Removes the first line from a script, and splits it at the spaces where it can be broken.
  private static func takeLine(_ rest: inout Substring) -> [String] {
    var words: [String] = [""]
    var scanner = ShellScanner(rest)
    while let token = scanner.next() {
      rest = scanner.rest
      switch token.isBare ? token.kind : .text {
      case .newline: return words
      case .escape where token.source.last == "\n" && words.last == "":
        return words.dropLast() + ["\\"]
      case .space where token.source == " " && rest.drop(while: { $0 == " " }).first != "#":
        words.append("")
      // A here-document's body and delimiter cannot be indented.
      case .redirection where token.source.hasPrefix("<<"):
        words[words.count - 1] += String(token.source) + rest
        rest = ""
        return words
      default: words[words.count - 1] += token.source
      }
    }
    return words
  }
}
