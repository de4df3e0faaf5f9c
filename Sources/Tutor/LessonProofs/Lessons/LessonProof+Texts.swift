import Answers
import CourseFormat
import LessonContent
import Markdown
import Messages

/// The checks of a lesson's Markdown in `kubestep check`: each step has the `###` sections that its
/// definition calls for, both languages show the same commands and live values (`{{…}}`), and the
/// text is within the length and typography rules of `Measure`.
extension LessonProof {
  mutating func checkTexts() {
    for language in lesson.languages {
      let text = lesson.text(in: language)
      checkSteps(of: text)
      for warning in text.warnings { add(Finding(warning), .advice) }
      for step in text.steps { checkMeasure(step, text, language) }
    }
    guard lesson.languages.count > 1 else { return }
    let english = lesson.text(in: .english)
    let chinese = lesson.text(in: .chinese)
    for step in english.steps {
      guard let translated = chinese.step(step.id) else { continue }
      compare(step.opening, translated.opening, chinese, translated.line, step.id)
      for part in step.parts {
        if let blocks = translated.part(part.name) {
          compare(part.blocks, blocks, chinese, translated.line, "\(step.id), \(part.name)")
        }
      }
    }
  }

  /// Texts in further languages only get warnings, unless `--lang` selects one.
  mutating func checkTranslations(in files: LessonFiles) {
    for tag in files.otherLanguages(in: lesson.folder) {
      let path: String = "\(lesson.folder)/\(tag).md"
      let translationFiles: LessonFiles = files.collectingProblems
      guard !lesson.texts.contains(where: { $0.path == path }),
        let text = try? LessonText(path, in: translationFiles)
      else { continue }
      var trial: LessonProof = self
      trial.checkSteps(of: text)
      trial.proof.add(problemsIn: translationFiles)
      for finding in trial.proof.findings + trial.proof.warnings + text.warnings.map(Finding.init) {
        add(finding, .advice)
      }
    }
  }

  private mutating func checkSteps(of text: LessonText) {
    let ids = lesson.steps.map(\.id)
    // If a step's ID could not be read, a mismatch may be only a consequence of that.
    let areIDsKnown: Bool = !(lesson.definition["steps"]?.items ?? []).contains {
      $0["id"]?.isDamaged != false
    }
    for step in text.steps where areIDsKnown && !ids.contains(step.id) {
      fail(text, step.line, "lesson.yaml has no step \(step.id)")
    }
    let order = text.steps.map(\.id).filter { ids.contains($0) }
    for step in lesson.steps where !order.contains(step.id) && (areIDsKnown || !step.isStandIn) {
      fail(step.line, "step \(step.id) has no text in \(text.location)")
    }
    if order.count == ids.count, order != ids {
      fail(as: .warning, text, nil, "the order of the steps differs from lesson.yaml")
    }
    for step in lesson.steps where !step.isStandIn {
      guard let stepText = text.step(step.id) else { continue }
      for name in step.expectedParts where stepText.part(name) == nil {
        let isRequired = name.hasPrefix("hint ") || name.hasPrefix("pause ")
        fail(
          as: isRequired ? .error : .warning, text, stepText.line,
          "\(step.id): missing section \"### \(name)\"")
      }
      let isComplete: Bool = step.expectedParts.allSatisfy { stepText.part($0) != nil }
      for part in stepText.parts where !step.allows(part: part.name) {
        var advice: String = isComplete ? "; for a heading, use ####" : ""
        if step.kind == .task, part.name.lowercased().hasPrefix("hint") {
          advice =
            "; list the task's hints in lesson.yaml, as in hints: [{id: first}], and name each section \"### hint first\""
        }
        fail(
          text, part.line,
          "\(step.id): unexpected section \"### \(part.name)\"" + advice)
      }
      checkChoices(step, stepText, text)
    }
  }

  private mutating func checkChoices(
    _ step: Step, _ stepText: LessonText.StepText, _ text: LessonText
  ) {
    let written = stepText.opening.compactMap { block in
      if case .choice(let letter, _) = block.content { letter } else { nil }
    }
    var expected: [String] = []
    switch step.content {
    case .predict(let question), .question(let question):
      if case .choices(let choices) = question.answerSource { expected = choices.map(\.id) }
      if case .known = question.answerSource, [.choice, .choices].contains(question.form) {
        return
      }
    case .text, .walk, .task: break
    }
    if written != expected {
      fail(
        text, stepText.line,
        "\(step.id) offers the choices \(written.joined(separator: " ")), but lesson.yaml has \(expected.joined(separator: " "))"
      )
    }
  }

  private mutating func compare(
    _ english: [Block], _ translated: [Block], _ text: LessonText, _ line: Int, _ location: String
  ) {
    let commands = { (blocks: [Block]) in
      blocks.flatMap { block in
        if case .commands(let lines) = block.content { lines } else { [String]() }
      }
    }
    if commands(english) != commands(translated) {
      fail(as: .warning, text, line, "\(location): the commands differ from the English text")
    }
    let values = { (blocks: [Block]) in
      blocks.flatMap(\.inlines).compactMap { part in
        if case .live(let expression) = part { expression } else { nil }
      }
      .sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }
    if values(english) != values(translated) {
      fail(as: .warning, text, line, "\(location): the live values differ from the English text")
    }
  }

  private mutating func checkMeasure(
    _ step: LessonText.StepText, _ text: LessonText, _ language: Language
  ) {
    let parts = [("", step.line, step.opening)] + step.parts.map { ($0.name, $0.line, $0.blocks) }
    for (name, line, blocks) in parts {
      let size = Measure.size(of: blocks, language)
      let limit = language == .english ? Measure.words : Measure.characters
      if size > limit {
        let unit = language == .english ? "words" : "characters"
        fail(
          as: .style, text, line,
          "\(step.id)\(name.isEmpty ? "" : ", \(name)") has \(size) \(unit); the limit is \(limit)"
        )
      }
      for block in blocks {
        for problem in Measure.problems(in: block, language) {
          fail(as: .style, text, block.line, problem)
        }
      }
    }
  }
}

extension Step {
  /// The parts that a step's text must have.
  fileprivate var expectedParts: [String] {
    switch content {
    case .text: []
    case .walk(let walk): walk.pauses.map { "pause " + $0.id }
    case .predict(let question), .question(let question):
      ["explain"] + question.wrong.map { "wrong " + question.spoken($0) }
    case .task(let task): ["solved"] + task.hints.map { "hint " + $0.id }
    }
  }

  fileprivate func allows(part name: String) -> Bool {
    if expectedParts.contains(name) { return true }
    return switch kind {
    case .walk:
      name == "explain"
        || walkPauses.contains { $0.inspection != nil && name == "seen " + $0.id }
        || walkPauses.contains { $0.prediction != nil && (name + " ").hasPrefix("wrong \($0.id) ") }
    case .predict, .question: ["right", "wrong", "hint", "skipped"].contains(name)
    case .text, .task: false
    }
  }
}

extension Question {
  /// Normalizes an answer to the form that a section heading such as `### wrong ANSWER` uses.
  func spoken(_ answer: String) -> String { (read(answer) ?? [answer]).joined(separator: " ") }
}
