/// Moodle's Aiken: a question on a line, choices `A. …`, and `ANSWER: B`.
package enum Aiken {
  package static func text(of cards: [Card]) -> (text: String, omissions: [Omission]) {
    var text = ""
    var omissions: [Omission] = []
    for card in cards {
      guard case .choices(let choices, true) = card.content,
        let right = choices.firstIndex(where: { $0.weight == Card.Choice.whole }),
        choices.count(where: { $0.weight > 0 }) == 1
      else {
        omissions.append(
          Omission(
            line: nil, name: card.name, reason: "Aiken knows only choices with one right answer"))
        continue
      }
      let isOneLine = { (text: String) in !text.contains(where: \.isNewline) }
      guard isOneLine(card.text), choices.allSatisfy({ isOneLine($0.text) }) else {
        omissions.append(
          Omission(line: nil, name: card.name, reason: "Aiken has one line for a question"))
        continue
      }
      text += card.text + "\n"
      for (place, choice) in choices.enumerated() { text += "\(letter(place)). \(choice.text)\n" }
      text += "ANSWER: \(letter(right))\n\n"
    }
    return (text, omissions)
  }

  private static func letter(_ place: Int) -> String {
    AnswerReader.letter(at: place).uppercased()
  }

  package static func cards(in text: String) -> (cards: [Card], omissions: [Omission]) {
    var cards: [Card] = []
    var omissions: [Omission] = []
    var question: (line: Int, text: String)?
    var choices: [Card.Choice] = []
    for (number, row) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let row = String(row).trimmed
      if row.isEmpty { continue }
      if row.uppercased().hasPrefix("ANSWER:") {
        let answer = String(row.dropFirst("ANSWER:".count)).trimmed.uppercased()
        let name = "question-\(question?.line ?? number + 1)"
        if let question, let right = choices.indices.first(where: { letter($0) == answer }) {
          choices[right].weight = Card.Choice.whole
          cards.append(
            Card(name: name, text: question.text, content: .choices(choices, isSingle: true)))
        } else {
          omissions.append(
            Omission(line: number + 1, name: name, reason: "there is no choice \(answer)"))
        }
        (question, choices) = (nil, [])
      } else if question != nil, let first = row.first, first.isLetter, first.isASCII,
        let sign = row.dropFirst().first, sign == "." || sign == ")",
        first.uppercased() == letter(choices.count)
      {
        choices.append(Card.Choice(text: String(row.dropFirst(2)).trimmed, weight: 0))
      } else if question == nil {
        question = (number + 1, row)
      } else {
        omissions.append(
          Omission(
            line: number + 1, name: "question-\(question?.line ?? 0)",
            reason: "a choice \(letter(choices.count)). or ANSWER: was expected here"))
        (question, choices) = ((number + 1, row), [])
      }
    }
    if let question {
      omissions.append(
        Omission(
          line: question.line, name: "question-\(question.line)", reason: "it has no ANSWER:"))
    }
    return (cards, omissions)
  }
}
