import Answers
import Console
import LessonContent
import Markdown
import Messages
import Tree

extension QuizQuestion {
  /// The world that the texts refer to; nil for an imported question.
  private func console(seed: UInt64, _ language: Language) -> Console? {
    guard imported == nil else { return nil }
    return world?.console(seed: seed, language) ?? PracticeContext(language: language).console
  }

  private func right(_ question: Question, on console: Console?) -> [String] {
    console.map(question.right) ?? question.key?.right ?? []
  }

  /// Converts the question to an exportable card, with the answer that the simulator computes for
  /// this seed. Returns nil for a task or a list question, which needs a cluster.
  package func card(seed: UInt64, _ language: Language) -> QuestionCard? {
    if let imported { return imported }
    guard case .question(let question) = content, question.form != .list else { return nil }
    let console = console(seed: seed, language)
    let right = right(question, on: console)
    let text = { (prose: Prose) in prose.resolved(in: language, on: console).formattedText }
    let letters = options.indices.map(AnswerReader.letter)
    let rightOptions = right.compactMap(letters.firstIndex).map { text(options[$0]) }
    let content: QuestionCard.Content
    switch question.form {
    case .number, .word, .list:
      let answers =
        (right + question.synonyms).map {
          QuestionCard.Answer(literal: $0, weight: QuestionCard.Answer.whole)
        }
        + corrections.map {
          QuestionCard.Answer(literal: $0.answer, weight: 0, feedback: text($0.words))
        }
      content =
        question.form == .number
        ? .numbers(answers.filter { NumericRange($0.text.source) != nil }) : .words(answers)
    case .choice, .choices:
      let share = QuestionCard.Answer.whole / max(1, right.count)
      content = .choices(
        options.indices.map { index in
          let wrongWeight: Int = question.form == .choice ? 0 : -share
          return QuestionCard.Answer(
            text(options[index]),
            weight: right.contains(letters[index]) ? share : wrongWeight,
            feedback: reasons[index].map(text) ?? .empty)
        }, isSingle: question.form == .choice)
    case .order:
      content = .pairs(
        zip(1..., rightOptions).map {
          QuestionCard.Pair(left: FormattedText(String($0), .markdown), right: $1)
        })
    case .match:
      content = .pairs(
        zip(places, rightOptions).map { QuestionCard.Pair(left: text($0), right: $1) })
    }
    var card = QuestionCard(name: id, text: text(ask), content: content)
    card.category = "kubestep/" + lesson
    card.feedback =
      explanation.resolved(in: language, on: console?.running(question.experiment)).formattedText
    return card
  }

  /// Converts the question to an Anki flashcard. The back of a task's card has its solution.
  package func note(seed: UInt64, _ language: Language) -> AnkiNotes.Note {
    let console = console(seed: seed, language)
    let paragraph = { (parts: [Inline]) in Block(content: .paragraph(parts), line: 0) }
    let labeled = { (label: String, prose: Prose) -> [Block] in
      let blocks = prose.resolved(in: language, on: console)
      guard case .paragraph(let parts)? = blocks.first?.content else {
        return [paragraph([.text(label)])] + blocks
      }
      return [paragraph([.text(label + " ")] + parts)] + blocks.dropFirst()
    }
    let letters = options.indices.map(AnswerReader.letter)
    var front = ask.resolved(in: language, on: console)
    for (number, item) in zip(1..., places) { front += labeled("\(number).", item) }
    for (letter, option) in zip(letters, options) { front += labeled("\(letter).", option) }
    var back: [Block] = []
    let commands: [String]
    switch content {
    case .task(let task):
      commands = task.solution
      back = [Block(content: .code(commands.map { "$ " + $0 }), line: 0)]
    case .question(let question):
      commands = question.experiment
      let right = right(question, on: console)
      let option = Dictionary(zip(letters, options)) { first, _ in first }
      if options.isEmpty { back = [paragraph([.code(right.joined(separator: " "))])] }
      for (number, letter) in zip(1..., right) {
        guard let prose = option[letter] else { continue }
        back += labeled((places.isEmpty ? "" : "\(number) → ") + letter + ".", prose)
      }
    }
    back += explanation.resolved(in: language, on: console?.running(commands))
    return AnkiNotes.Note(
      guid: guid, front: front.html, back: back.html, tags: ["kubestep", lesson])
  }

  /// The IDs of imported questions repeat from file to file, so their text is part of the GUID.
  private var guid: String {
    guard let imported else { return "kubestep-" + id }
    var hash = TextHash()
    hash.mix(imported.text.source)
    return "kubestep-\(id)-" + String(hash.value, radix: 16)
  }

  /// Returns the question as JSON. If `isOpen` is true, the answer is left out.
  package func tree(seed: UInt64, _ language: Language, isOpen: Bool = false) -> Value {
    let console = console(seed: seed, language)
    let text = { (prose: Prose) in Value.string(prose.markdown(in: language, on: console)) }
    var tree: Value = [
      "id": .string(id), "lesson": .string(lesson), "form": .string(form), "question": text(ask),
      "seed": .string(String(seed)), "language": .string(language.rawValue),
    ]
    if !step.isEmpty { tree["step"] = .string(step) }
    if !options.isEmpty { tree["choices"] = .array(options.map(text)) }
    if !places.isEmpty { tree["places"] = .array(places.map(text)) }
    if isOpen { return tree }
    switch content {
    case .task(let task):
      tree["answer"] = .array(task.solution.map(Value.string))
      tree["marks"] = .array(task.marks.map { text($0.words) })
    case .question(let question):
      tree["answer"] = .array(right(question, on: console).map(Value.string))
      tree["explanation"] = .string(
        explanation.markdown(in: language, on: console?.running(question.experiment)))
    }
    return tree
  }
}

extension Console {
  fileprivate func running(_ lines: [String]) -> Console {
    var copy = self
    copy.type(lines)
    return copy
  }
}
