import Messages

/// Shows the learner how their line was interpreted.
extension AnswerReader {
  package static let notUnderstood = Text(
    "That isn't one clear answer, so it doesn't count as an attempt.", "没能读出明确的答案，这次不算作答。")

  /// True when the line is the answer and nothing else, so that an echo would only repeat it.
  package static func isLiteral(_ line: String, _ answer: [String]) -> Bool {
    Array(Phrase(line).words.drop { $0 == "answer" }) == answer
  }

  /// The message that confirms an interpreted answer. For a choice, it includes the choice's text.
  package func echo(_ answer: [String]) -> Text {
    let shown = form.written(answer)
    guard form == .choice, let index = letters.firstIndex(of: shown), index < wordings.count else {
      return Text("Your answer: \(shown)", "你的回答：\(shown)")
    }
    return Text("Your answer: \(shown). \(wordings[index])", "你的回答：\(shown). \(wordings[index])")
  }
}

extension AnswerForm {
  /// An answer of this form as a learner would type it.
  package func written(_ words: [String]) -> String {
    switch self {
    case .number, .word: words.joined()
    case .list: words.joined(separator: ", ")
    case .choice, .choices, .order: words.joined(separator: " ")
    case .match: words.enumerated().map { "\($0.offset + 1)\($0.element)" }.joined(separator: " ")
    }
  }
}
