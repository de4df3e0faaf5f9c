import Answers

/// Grades an imported question as Moodle does, except that no answer scores below zero.
package struct AnswerKey: Sendable {
  /// The card's content, with its choices or right-hand sides in the order of their letters.
  let content: QuestionCard.Content
  let letters: [String]
  /// The text of each letter's option.
  let wordings: [String]
  /// The best answer, as it is shown and can be typed.
  package let right: [String]

  /// - Parameter order: for each letter, the index of its choice or pair in the card.
  init(_ content: QuestionCard.Content, order: [Int]) {
    let letters = order.indices.map(AnswerReader.letter)
    self.letters = letters
    switch content {
    case .choices(let listed, let isSingle):
      let choices = order.map { listed[$0] }
      // The best single choice has the highest weight. Of several, each with a positive weight
      // counts.
      let least = isSingle ? choices.map(\.weight).max() ?? 1 : 1
      let best = zip(letters, choices).filter { $1.weight >= least }.map(\.0)
      self.content = .choices(choices, isSingle: isSingle)
      wordings = choices.map(\.text.singleLine)
      right = isSingle ? Array(best.prefix(1)) : best
    case .pairs(let pairs):
      self.content = .pairs(order.map { pairs[$0] })
      wordings = order.map { pairs[$0].right.singleLine }
      // The letter of each item in the card's order. A pair without a left side is a distractor.
      right = zip(order, letters).filter { !pairs[$0.0].left.isEmpty }.sorted { $0.0 < $1.0 }
        .map(\.1)
    case .words(let answers):
      self.content = content
      wordings = []
      right = [Self.best(of: answers).squeezed.replacing("\\*", with: "*")]
    case .numbers(let answers):
      self.content = content
      wordings = []
      right = [NumericRange(Self.best(of: answers))?.label ?? ""]
    }
  }

  private static func best(of answers: [QuestionCard.Answer]) -> String {
    let weight = answers.map(\.weight).max()
    return answers.first { $0.weight == weight }?.text.source ?? ""
  }

  /// The share of the points that an answer earns, in thousandths.
  func share(of answer: [String]) -> Int {
    if case .pairs = content {
      // Equal right-hand sides are interchangeable.
      let wording = Dictionary(zip(letters, wordings)) { first, _ in first }
      return zip(answer, right).count { wording[$0] == wording[$1] } * 1_000 / max(1, right.count)
    }
    let weight = matches(answer).reduce(0) { $0 + $1.answer.weight }
    // Rounded weights, such as three times 33%, still add up to full credit.
    if case .choices(_, isSingle: false) = content, weight >= QuestionCard.Answer.whole / 100 * 96,
      Set(answer) == Set(right)
    {
      return 1_000
    }
    // Adding 100, or 0.001%, keeps rounded weights from losing a thousandth in the division.
    return min(max(0, weight + 100), QuestionCard.Answer.whole)
      / (QuestionCard.Answer.whole / 1_000)
  }

  /// The chosen choices with their letters, or the first pattern that a typed answer matches.
  package func matches(_ answer: [String]) -> [(letter: String?, answer: QuestionCard.Answer)] {
    let text = answer.joined(separator: " ")
    let found: QuestionCard.Answer?
    switch content {
    case .choices(let choices, _):
      let chosen = Set(answer)
      return zip(letters, choices).filter { chosen.contains($0.0) }.map { ($0, $1) }
    case .words(let answers):
      found = answers.first { WildcardPattern($0.text.source).matches(text) }
    case .numbers(let answers):
      let value = NumericRange.number(text)
      found = answers.first { answer in
        guard let range = NumericRange(answer.text.source) else { return false }
        return value.map(range.contains) ?? (range.label == text)
      }
    case .pairs: found = nil
    }
    return found.map { [(nil, $0)] } ?? []
  }

  /// The letters of the choices that earn nothing.
  package var wrongLetters: [String] {
    matches(letters).filter { $0.answer.weight <= 0 }.compactMap(\.letter)
  }
}
