import Cluster
import Console
import Markdown
import Shell

extension Block {
  /// The block's inline code spans that are commands for the prompt. A program's name without
  /// arguments is only a mention.
  ///
  /// - Parameter isLesson: false in quiz questions and exam tasks, where a single word such as
  ///   `watch` is a name rather than a tutor command.
  func commands(isLesson: Bool) -> [String] {
    (browserText ?? inlines).codeTexts.filter { code in
      let words: [String] = code.split(separator: " ").map(String.init)
      guard let name = words.first, !nonCommands.contains(name) else { return false }
      guard words.count > 1 else { return isLesson && Self.tutorCommands.contains(name) }
      // A selector or a comparison, such as `env in (dev)`.
      if ["in", "notin"].contains(words[1]) || words[1].allSatisfy({ "<>=!".contains($0) }) {
        return false
      }
      return Self.tutorCommands.contains(name) || Self.programs.contains(name)
    }
  }

  private static let programs = Set<String>(Console.shell.names)
  private static let tutorCommands = Set<String>(
    (Walkthrough.table.commands + Console.table.commands).map(\.name))
}

extension CodeAction {
  /// The text that clicking the code enters at the prompt. Blank lines between commands are
  /// removed, because each would act as a press of Enter.
  package var line: String {
    guard !isForSecondHost else { return "ssh node01 " + shellQuoted(code) }
    guard kind != .copy else { return code }
    var lines: [Substring] = []
    var start: Int = 0
    for line in code.split(separator: "\n", omittingEmptySubsequences: false) {
      if line.allSatisfy(\.isWhitespace), Shell.isComplete(lines[start...].joined(separator: "\n"))
      {
        start = lines.count
      } else {
        lines.append(line)
      }
    }
    return lines.joined(separator: "\n")
  }
}
