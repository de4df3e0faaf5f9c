import Answers
import LessonContent
import Messages

/// Reads and writes Moodle's Aiken format: a question on one line, choices such as `A. TEXT`, and
/// then `ANSWER: B`. All text is plain.
package enum Aiken {
  // MARK: Writing

  package static func text(of cards: [QuestionCard]) -> (text: String, omissions: [Omission]) {
    var text = ""
    var omissions: [Omission] = []
    for card in cards {
      do throws(Omission) { text += try self.text(of: card) } catch { omissions.append(error) }
    }
    return (text, omissions)
  }

  private static func text(of card: QuestionCard) throws(Omission) -> String {
    guard case .choices(let choices, true) = card.content, choices.count <= 26,
      let right = choices.firstIndex(where: { $0.weight == QuestionCard.Answer.whole }),
      choices.count(where: { $0.weight > 0 }) == 1
    else {
      throw Omission(
        name: card.name,
        reason: Text(
          "Aiken supports only up to 26 choices with one correct answer", "Aiken 只支持最多 26 个选项的单选题"))
    }
    let question = card.text.singleLine
    let hasCode = ([card.text] + choices.map(\.text)).flatMap(\.blocks).contains { block in
      if case .code(let lines) = block.content { lines.count > 1 } else { false }
    }
    guard !hasCode, !isChoice(question), answer(in: question) == nil, question.utf8.count > 1 else {
      throw Omission(
        name: card.name,
        reason: Text("the text cannot be written as a line of Aiken", "题目内容无法写成 Aiken 的一行"))
    }
    let rows = choices.enumerated().map { "\(letter($0)). \($1.text.singleLine)\n" }
    return question + "\n" + rows.joined() + "ANSWER: \(letter(right))\n\n"
  }

  private static func letter(_ index: Int) -> String { AnswerReader.letter(at: index).uppercased() }

  // MARK: Reading

  static func read(_ lines: [String]) -> QuestionBank {
    var bank = QuestionBank()
    var question: (line: Int, text: String)?
    var choices: [QuestionCard.Answer] = []
    let incomplete = Text("the question has no ANSWER: line", "题目缺少 ANSWER: 行")
    for (number, line) in zip(1..., lines.map(\.trimmed)) where line.utf8.count > 1 {
      if let answer = answer(in: line) {
        defer {
          question = nil
          choices = []
        }
        guard let question else {
          bank.skip(
            Omission(line: number, reason: Text("ANSWER: has no question", "ANSWER: 前面没有题目")))
          continue
        }
        guard let right = choices.indices.prefix(26).first(where: { letter($0) == answer }) else {
          let reason = Text("there is no choice \"\(answer)\"", "没有选项“\(answer)”")
          bank.skip(Omission(line: number, name: question.text, reason: reason))
          continue
        }
        choices[right].weight = QuestionCard.Answer.whole
        let card = QuestionCard(
          name: QuestionBank.defaultName(line: question.line), text: FormattedText(question.text),
          content: .choices(choices, isSingle: true))
        bank.add(card, line: question.line)
      } else if isChoice(line, expecting: question == nil ? nil : letter(choices.count)) {
        choices.append(QuestionCard.Answer(FormattedText(String(line.dropFirst(2))), weight: 0))
      } else {
        if let question {
          bank.skip(Omission(line: question.line, name: question.text, reason: incomplete))
        }
        question = (number, line)
        choices = []
      }
    }
    if let question {
      bank.skip(Omission(line: question.line, name: question.text, reason: incomplete))
    }
    return bank
  }

  /// The first character after `ANSWER:`, in upper case; nil for any other line.
  static func answer(in line: String) -> String? {
    let start = String(line.prefix(7)).narrowed.uppercased()
    guard let label = ["ANSWER:", "答案:"].first(where: start.hasPrefix) else { return nil }
    return String(line.dropFirst(label.count).trimmed.prefix(1)).narrowed.uppercased()
  }

  /// True for a line that starts with `A. ` or `A) `.
  static func isChoice(_ line: String) -> Bool {
    let start = Array(line.utf8.prefix(3))
    return start.count == 3 && (0x41...0x5A).contains(start[0]) && ".)".utf8.contains(start[1])
      && start[2].isSpace
  }

  /// Also accepts a looser form if it has the next expected letter: lowercase, full width, or
  /// without the space.
  private static func isChoice(_ line: String, expecting letter: String?) -> Bool {
    guard !isChoice(line) else { return true }
    let start = String(line.prefix(2)).narrowed.uppercased()
    return letter.map { [$0 + ".", $0 + ")", $0 + "、"].contains(start) } ?? false
  }
}
