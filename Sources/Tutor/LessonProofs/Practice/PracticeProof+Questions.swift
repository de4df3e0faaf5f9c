import Answers
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Messages
import PracticeSessions
import Shell

/// Asks a question as a quiz does, and answers it in every way that its file names.
///
/// This is part of `kubestep check`. A `Template` is the question's YAML, and a `QuizQuestion` is
/// its instance for one seed. The correct answer is usually computed by running the question's
/// commands, its experiment. Scores are in thousandths.
extension PracticeProof {
  mutating func prove(_ question: QuizQuestion, _ template: Template, _ seed: UInt64) {
    var texts = [question.ask, question.explanation] + question.hints + question.options
    texts += question.reasons.compactMap { $0 } + question.places
    texts += question.corrections.map(\.words)
    check(texts, template)
    if question.explanation[.english].isEmpty {
      fail(as: .style, template, "missing field explain")
    }
    if let world = question.world {
      checkSetup(of: world, seed: seed, template.id, template.entry)
    }
    switch question.content {
    case .task(let task):
      let quiz = quiz(template, seed, .english)
      guard let quiz, prove(task, template, quiz.stage.console, explanation: question.explanation)
      else { return }
      audit(template) { $0.check([question.ask] + question.hints, in: quiz.stage.console) }
      for language in options.languages() { play(task.solution, template, seed, language) }
    case .question(let asked):
      let right = prove(asked, question, template, seed)
      guard !right.isEmpty else { return }
      for language in options.languages() {
        play([right.joined(separator: " ")], template, seed, language)
      }
    }
  }

  private mutating func quiz(_ template: Template, _ seed: UInt64, _ language: Language) -> Quiz? {
    do throws(LessonProblem) {
      return try Quiz(
        practice, asking: [template.id], seed: seed, on: PracticeContext(language: language))
    } catch {
      fail(template, error.message)
      return nil
    }
  }

  /// Answers correctly in a quiz, and checks the score and that every live value was filled in.
  private mutating func play(
    _ lines: [String], _ template: Template, _ seed: UInt64, _ language: Language
  ) {
    guard var quiz = quiz(template, seed, language) else { return }
    var printed = quiz.takeSpans().map(\.text).joined()
    for line in lines { printed += quiz.type(line) }
    if quiz.results.first?.score != 1_000 {
      fail(template, "the correct answer is rejected: \(lines.joined(separator: "; "))")
    }
    guard quiz.question.imported == nil else { return }
    if printed.contains("{{") {
      fail(template, "a live value failed; the \(language.rawValue) output contains \"{{\"")
    }
  }

  /// Computes and returns the correct answer. Checks that it matches the stated answer, and that
  /// each listed wrong answer is wrong. Returns an empty list if no answer was computed.
  private mutating func prove(
    _ question: Question, _ asked: QuizQuestion, _ template: Template, _ seed: UInt64
  ) -> [String] {
    let console =
      asked.world?.console(seed: seed, .english) ?? PracticeContext(language: .english).console
    var end: Console = console
    var right: [String] = []
    let typed: [CommandLog.Line] = CommandLog.record { end = question.runExperiment(on: console) }
    let computed: [CommandLog.Line] = CommandLog.record {
      right = question.right(after: end, firstEvent: console.world.journal.count)
    }
    // `runExperiment` skips commands that only print a report, so run those for the audit.
    let reports: [CommandLog.Line] = CommandLog.record {
      var copy: Console = console
      if question.experiment.contains(where: \.isReportCommand) { copy.type(question.experiment) }
    }
    // These texts are evaluated in the world before the experiment, the explanation after it.
    var before: [Prose] = [asked.ask] + asked.hints + asked.options + asked.places
    before += asked.reasons.compactMap(\.self) + asked.corrections.map(\.words)
    audit(template) { audit in
      audit.check(before, in: console)
      audit.check(question.experiment, in: reports + typed, isShown: true)
      audit.checkAnswer(
        of: question, right: right, stated: asked.stated, in: computed, from: console)
      audit.check([asked.explanation], in: end)
    }
    if question.answerSource.isComputed {
      list(answer: texts(right, asked), of: template, seed: seed)
    }
    count("answers")
    guard question.form != .choice || asked.stated.count < 2 else {
      let count: Int = asked.stated.count
      let message = Text(
        "\(count) choices have \"right: true\", but \"form: choice\" allows one; keep one, or use \"form: choices\"",
        "有 \(count) 个选项标了 \"right: true\"，但 \"form: choice\" 只允许一个；请只保留一个，或改用 \"form: choices\"")
      fail(template, message[options.language])
      return []
    }
    guard !right.isEmpty, right != [""] else {
      fail(template, "the computed answer is empty" + question.evidence(in: console))
      return []
    }
    if question.form == .choice, right.count != 1 {
      fail(template, "expected one correct choice, found \(right.count): \(texts(right, asked))")
    }
    if question.form == .choices, right.count == question.options {
      fail(as: .style, template, "every choice is correct; add an incorrect one")
    }
    if !asked.stated.isEmpty, asked.stated != right {
      fail(
        template,
        "the stated answer is \(texts(asked.stated, asked)), but the computed answer is \(texts(right, asked))"
          + question.evidence(in: console)
      )
    }
    if case .known = question.answerSource, asked.sources.isEmpty {
      fail(as: .style, template, "an answer that is not computed needs a source")
    }
    let shown = asked.options.map { option in option.text }
    // In an imported matching question, several items can have the same answer.
    let allowsRepeats = question.key != nil && question.form == .match
    if !allowsRepeats,
      shown.enumerated().contains(where: { shown[..<$0.offset].contains($0.element) })
    {
      fail(template, "two choices have the same text")
    }
    if [.number, .word, .list].contains(question.form), question.wrong.isEmpty, question.key == nil
    {
      fail(as: .style, template, "list at least one common wrong answer in wrong")
    }
    for wrong in question.wrong {
      count("wrong answers")
      guard let answer = question.read(wrong) else {
        fail(template, "\(wrong) in wrong is not a valid answer for this form")
        continue
      }
      if question.share(of: answer, right: right) == 1_000 {
        fail(template, "\(wrong) is listed in wrong, but it is correct (seed \(seed))")
      }
    }
    return right
  }

  /// Describes an answer for a finding, with the text of each choice in place of its letter.
  private func texts(_ letters: [String], _ question: QuizQuestion) -> String {
    letters.map { letter in
      question.options.indices.first { AnswerReader.letter(at: $0) == letter }
        .map { "\"\(question.options[$0].text)\"" } ?? letter
    }.joined(separator: ", ")
  }
}
