import Answers
import CourseFormat
import Markdown
import Messages

/// Configures an `AnswerReader`, which interprets an answer in the learner's own words, from a
/// question's Markdown. A question belongs to a step, or to a pause within a walk-through of
/// events.
extension Lesson {
  /// The text that asks the question of a step, or of one of its pauses.
  package func questionBlocks(at step: Step, _ pause: Walk.Pause?, in language: Language) -> [Block]
  {
    let text: LessonText.StepText? = text(in: language).step(step.id)
    return (pause.map { text?.part("pause " + $0.id) } ?? text?.opening) ?? []
  }

  /// The reader that interprets typed answers to the question of a step, or of one of its pauses.
  package func reader(
    _ form: AnswerForm, at step: Step, _ pause: Walk.Pause?, in language: Language
  )
    -> AnswerReader
  {
    let choices: [(letter: String, wording: String)] = questionBlocks(at: step, pause, in: language)
      .choices
    var reader = AnswerReader.atPrompt(
      form, letters: choices.map(\.letter), wordings: choices.map(\.wording))
    for case .choice(let letter, let parts) in questionBlocks(at: step, pause, in: language).map(
      \.content) where parts.isCodeExpression
    {
      reader.codeLetters.append(letter)
    }
    let texts: [[Block]] = Language.allCases.map { questionBlocks(at: step, pause, in: $0) }
    // The question itself is the last paragraph with a question mark, in each language.
    reader.prompts = texts.compactMap { blocks in
      blocks.map { $0.inlines.map(\.words).joined() }.last { $0.narrowed.contains("?") }
    }
    reader.translations = choices.map { choice in
      texts.flatMap(\.choices).filter { $0.letter == choice.letter }.map(\.wording)
    }
    // Other accepted wordings, from `phrases.yaml`.
    reader.listed = phrases[.steps, step.id + (pause.map { "/" + $0.id } ?? "")]
    return reader
  }

  /// The reader of the question at `STEP` or `STEP/PAUSE`; nil if there is none.
  package func reader(ofQuestion id: String, in language: Language) -> AnswerReader? {
    for step in steps {
      switch step.content {
      case .predict(let question), .question(let question):
        if step.id == id { return reader(question.form, at: step, nil, in: language) }
      default:
        guard let pause = step.walkPauses.first(where: { step.id + "/" + $0.id == id }) else {
          continue
        }
        return pause.prediction.map { reader($0.question.form, at: step, pause, in: language) }
      }
    }
    return nil
  }
}

extension [Block] {
  package var choices: [(letter: String, wording: String)] {
    compactMap { block in
      guard case .choice(let letter, _) = block.content else { return nil }
      return (letter, block.inlines.map(\.words).joined())
    }
  }
}
