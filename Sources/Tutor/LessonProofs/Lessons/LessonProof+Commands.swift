import Console
import CourseFormat
import LessonContent
import Lessons
import Markdown
import Shell

/// Audits the commands that a lesson's author wrote, each in the state in which it runs.
///
/// `kubestep check` calls these while it plays a lesson in a `Walkthrough`. `CommandAudit` reports
/// the commands that fail unexpectedly. Commands are the same in all languages, so most audits run
/// only in the first.
extension LessonProof {
  mutating func audit(
    _ step: Step, in file: String? = nil, at line: Int? = nil, _ body: (inout CommandAudit) -> Void
  ) {
    var audit = CommandAudit(step.expectations)
    body(&audit)
    for (severity, message) in audit.problems {
      let text: String = "\(step.id): \(message[options.language])"
      add(Finding(file ?? self.file, line ?? step.line, text), severity)
    }
  }

  /// Audits the lines that ran when a step began.
  mutating func auditStart(of walkthrough: Walkthrough, _ log: [CommandLog.Line]) {
    let step: Step = walkthrough.step
    guard !step.isStandIn, walkthrough.language == lesson.languages.first else { return }
    for text in step.before where !step.lines.contains(text) {
      guard let line = log.last(where: { !$0.isCheck && $0.text == text }) else { continue }
      // `checkBeginning` reports a line that fails as a whole.
      if line.exit == 0 { audit(step) { $0.check([text], in: [line]) } }
    }
    if walkthrough.currentWalk?.autostarts == true { auditLines(of: step, log) }
  }

  /// Audits the step's own commands: its experiment, its solution or its walk.
  mutating func auditLines(of step: Step, _ log: [CommandLog.Line]) {
    var lines: [String] = step.lines
    if case .walk(let walk) = step.content { lines = walk.run + walk.then }
    let source: Entry = entry(of: step)
    let field: Entry? = source["experiment"] ?? source["solution"] ?? source["run"]
    audit(step, at: field?.line) { $0.check(lines, in: log, isShown: true) }
  }

  /// Audits sections of the current step's text. The opening has an empty name.
  mutating func auditText(_ walkthrough: Walkthrough, where isSelected: (String) -> Bool) {
    let text: LessonText = lesson.text(in: walkthrough.language)
    guard let stepText = text.step(walkthrough.step.id) else { return }
    var blocks: [Block] = isSelected("") ? stepText.opening : []
    for part in stepText.parts where isSelected(part.name) { blocks += part.blocks }
    let values: LiveValues = walkthrough.values
    for block in blocks {
      audit(walkthrough.step, in: text.location, at: block.line) { $0.check(block, values) }
    }
    // Runnable code can depend on the code before it, so it all runs on one copy.
    var copy: Console = walkthrough.console
    for block in blocks where !block.actions.isEmpty {
      let lines: [String] = copy.commands(in: block.actions)
      let log: [CommandLog.Line] = CommandLog.record { copy.type(lines) }
      audit(walkthrough.step, in: text.location, at: block.line) { $0.check(lines, in: log) }
    }
  }

  /// - Parameter walkthrough: the lesson in the state that the answer is computed from.
  mutating func auditAnswer(
    of question: Question, _ source: Entry?, named name: String, asked blocks: [Block],
    _ walkthrough: Walkthrough, from start: Console
  ) {
    guard walkthrough.language == lesson.languages.first, question.answerSource.isComputed else {
      return
    }
    // `truth` is the correct answer. Show each letter with its choice's text.
    let answer: String = walkthrough.truth.map { letter in
      blocks.choices.first { $0.letter == letter }.map { "\(letter) (\($0.wording.squeezed))" }
        ?? letter
    }.joined(separator: ", ")
    // An author sees a prediction's answer nowhere else, and swapped choices still pass.
    let isPrediction: Bool = walkthrough.step.kind != .question
    let key = Finding(file, source?.line, "\(name): \(answer)")
    if options.listsAnswers {
      proof.answers.append(key)
    } else if isPrediction, !isBuiltIn {
      proof.predictions.append(key)
    }
    guard !question.answerSource.commands.isEmpty else { return }
    let log: [CommandLog.Line] = CommandLog.record {
      _ = question.right(after: walkthrough.console, firstEvent: start.world.journal.count)
    }
    audit(walkthrough.step, at: source?.line) {
      $0.checkAnswer(of: question, right: walkthrough.truth, in: log, from: start)
    }
  }
}
