import Answers
import CourseFormat

/// Builds a quiz question from a `QuestionCard`, the form in which question banks are imported.
extension QuizQuestion {
  /// A question with `grading: moodle`: its texts are literal, and an `AnswerKey` grades it.
  init(_ card: QuestionCard, from entry: Entry, _ template: Template, seed: UInt64) {
    let form: AnswerForm
    var offered: [FormattedText] = []
    var items: [FormattedText] = []
    switch card.content {
    case .choices(let choices, let isSingle):
      form = isSingle ? .choice : .choices
      offered = choices.map(\.text)
    case .pairs(let pairs):
      form = .match
      offered = pairs.map(\.right)
      items = pairs.map(\.left).filter { !$0.isEmpty }
    case .words: form = .word
    case .numbers: form = .number
    }
    // Shuffle the options with the learner's seed. `order` maps each letter to its option's index.
    var random = template.random(seed: seed).derived(1)
    var rest = Array(offered.indices)
    let order = offered.map { _ in rest.remove(at: random.below(rest.count)) }
    let key = AnswerKey(card.content, order: order)
    var question = Question(
      form: form, experiment: [], answerSource: .known(key.right.joined(separator: " ")), wrong: [])
    question.options = offered.count
    question.places = items.count
    question.key = key
    self.init(
      id: template.id, lesson: template.lesson, step: template.step,
      ask: Prose(imported: card.text), content: .question(question),
      options: order.map { Prose(imported: offered[$0]) }, reasons: order.map { _ in nil },
      stated: [], places: items.map(Prose.init(imported:)), corrections: [], hints: [],
      explanation: Prose(imported: card.feedback), sources: ["imported"], world: nil,
      line: entry.line, imported: card)
  }
}
