import Console
import LessonContent
import Markdown
import Messages

extension Walkthrough {
  /// Points out the placeholders that a failed line copied from a command in the step's text.
  mutating func explainPlaceholders() {
    guard !isHeadless, console.exit != 0, let task = currentTask else { return }
    let typedWords: [Substring] = lastLine.split(separator: " ")
    let templates: [String] = (text?.blocks ?? []).flatMap { block -> [String] in
      if case .code(let lines) = block.content { lines } else { block.inlines.codeTexts }
    }.filter { $0.contains(" ") && typedWords.contains($0.prefix { $0 != " " }) }
    // An uppercase word that also occurs in a solution is literal, as in `-j ACCEPT`.
    var open = Set<Substring>(templates.flatMap(Self.placeholders))
    open.subtract(([task.solution] + task.alternativeSolutions).joined().flatMap(Self.placeholders))
    let typed: [Substring] = Self.placeholders(in: lastLine).filter { open.remove($0) != nil }
    guard !typed.isEmpty else { return }
    let names: [String] = typed.map(String.init)
    say(
      .hint,
      Text(
        names.joined(separator: ", ", last: " and ")
          + (names.count == 1
            ? " is a placeholder. Replace it with your own value."
            : " are placeholders. Replace them with your own values."),
        "命令里的 \(names.joined(separator: "、")) 是占位符，请换成实际的值。"))
  }

  /// The words that are uppercase or contain Chinese characters.
  private static func placeholders(in command: String) -> [Substring] {
    command.split { !$0.isLetter && !"_-$".contains($0) }.filter { word in
      word.contains(where: \.isHan)
        || word.first?.isUppercase == true && !word.contains(where: \.isLowercase)
    }
  }
}
