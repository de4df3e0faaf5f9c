import Console
import Resources
import Shell

/// Guidance after an unknown command, which may have been an answer, a question, or a misspelt lesson verb.
extension Walkthrough {
  /// Gives back whether there was something to say.
  mutating func guide(after line: String) -> Bool {
    guard console.exit == 127, !console.isElsewhere, let text = guidance(for: line) else {
      return false
    }
    say(.note, text)
    return true
  }

  private func guidance(for line: String) -> Text? {
    let words = line.narrowed.lowercased().split { " ?.,!，、？".contains($0) }.map(String.init)
    guard let first = words.first, !console.has(command: first) else { return nil }
    if let verb = Spelling.nearest(to: first, among: Self.table.actionNames) {
      return Text("(Did you mean \(verb)?)", "（你是想输入 \(verb) 吗？）")
    }
    if words.count == 1 || isQuestion(line, first), let term = term(in: line, words) {
      return Text("(Type glossary \(term) for a definition.)", "（glossary \(term) 可查看它的含义。）")
    }
    if isLikeAnswer(line) {
      return Text("(There is no question right now. Press Enter to continue.)", "（现在没有提问。按回车继续。）")
    }
    if isQuestion(line, first) {
      return Text("(Type help to list the commands.)", "（help 列出可以输入的命令。）")
    }
    return nil
  }

  private func isQuestion(_ line: String, _ first: String) -> Bool {
    ["?", "？", "吗", "呢"].contains { line.hasSuffix($0) }
      || ["what", "what's", "whats", "how", "who", "where", "when", "which"].contains(first)
      || ["什么", "怎么", "如何", "为什么"].contains { line.contains($0) }
  }

  /// The glossary's name for a word of the line.
  private func term(in line: String, _ words: [String]) -> String? {
    glossary.terms.first { term in
      // `in` and other short ones are also words of everyday speech.
      let names = [term.id, term.name.english] + term.aliases.filter { $0.count > 3 }
      return names.contains { name in
        let name = name.lowercased()
        return words.contains(name) || words.contains(name + "s")
      } || language == .chinese && line.contains(term.name.chinese)
    }?.id
  }

  private func isLikeAnswer(_ line: String) -> Bool {
    [Question.Form.choice, .number].contains { form in
      if case .answer = AnswerReader(form).read(line: line, isCommand: { _ in false }) {
        true
      } else {
        false
      }
    }
  }

  /// `back` where the step begins: what lies before it is no event but another step.
  mutating func refuseToGoBack(_ line: String) -> Bool {
    guard ["back", "b"].contains(line), index > 0, console.traceWalk == nil,
      !console.hasMoved(since: beginning)
    else {
      return false
    }
    say(
      .note,
      Text(
        "(This step starts here. Type previous to see the pause before it.)",
        "（这一步从这里开始。输入 previous 可回看上一个暂停处。）"))
    return true
  }
}
