import Console
import Resources
import Tree

extension QuizQuestion {
  /// The question with the model's answer, as this seed has it; nil where it cannot be asked without a cluster.
  package func card(seed: UInt64, _ language: Language) -> Card? {
    guard case .question(let question) = content, question.form != .list else { return nil }
    let console = world?.console(seed: seed, language) ?? Stage(language: language).console
    let right = question.right(in: console)
    let text = { (prose: Prose) in prose.markdown(in: language, on: console) }
    let letters = options.indices.map(AnswerReader.letter)
    let content: Card.Content
    switch question.form {
    case .number: content = .number(right.joined())
    case .word, .list: content = .words(right + question.synonyms)
    case .choice, .choices:
      let share = Card.Choice.whole / max(1, right.count)
      content = .choices(
        zip(letters, options.indices).map { letter, place in
          let isRight = right.contains(letter)
          return Card.Choice(
            text: text(options[place]),
            weight: isRight ? share : question.form == .choice ? 0 : -share,
            feedback: reasons[place].map(text) ?? "")
        }, isSingle: question.form == .choice)
    case .order:
      content = .pairs(
        right.enumerated().compactMap { place, letter in
          letters.firstIndex(of: letter).map {
            Card.Pair(left: String(place + 1), right: text(options[$0]))
          }
        })
    case .match:
      content = .pairs(
        zip(places, right).compactMap { left, letter in
          letters.firstIndex(of: letter).map {
            Card.Pair(left: text(left), right: text(options[$0]))
          }
        })
    }
    var card = Card(name: id, text: text(ask), content: content)
    card.category = "kubestep/" + lesson
    card.feedback = explanation(after: question.experiment, on: console, language)
    return card
  }

  private func explanation(
    after lines: [String], on console: Console, _ language: Language
  ) -> String {
    var copy = console
    copy.type(lines)
    return explanation.markdown(in: language, on: copy)
  }

  /// The question as a note to learn from; a task has its solution on the back.
  package func note(seed: UInt64, _ language: Language) -> AnkiNotes.Note {
    let console = world?.console(seed: seed, language) ?? Stage(language: language).console
    var front = ask.markdown(in: language, on: console)
    for (place, left) in places.enumerated() {
      front += "\n\(place + 1). " + left.markdown(in: language, on: console)
    }
    for (place, option) in options.enumerated() {
      front += "\n\(AnswerReader.letter(at: place)). " + option.markdown(in: language, on: console)
    }
    let answer: String
    var lines: [String] = []
    switch content {
    case .task(let task):
      lines = task.solution
      answer = lines.map { "    $ " + $0 }.joined(separator: "\n")
    case .question(let question):
      lines = question.experiment
      answer = question.right(in: console).joined(separator: " ")
    }
    return AnkiNotes.Note(
      guid: "kubestep-" + id, front: front,
      back: answer + "\n\n" + explanation(after: lines, on: console, language),
      tags: ["kubestep", lesson])
  }

  /// The question as data, for other programs; without its answer while it is open.
  package func tree(seed: UInt64, _ language: Language, isOpen: Bool = false) -> Value {
    let console = world?.console(seed: seed, language) ?? Stage(language: language).console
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
      tree["answer"] = .array(question.right(in: console).map(Value.string))
      tree["explanation"] = .string(explanation(after: question.experiment, on: console, language))
    }
    return tree
  }
}
