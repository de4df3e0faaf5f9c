import Answers
import Cluster
import Console
import CourseFormat
import LessonContent
import Markdown
import Messages
import Resources
import Snapshots

/// Reads and grades the answers to a lesson's predictions and questions. `submit` offers each line
/// to `takeAnswer` before it treats the line as a command.
///
/// `truth` is the correct answer. A question's experiment is the commands that demonstrate it, and
/// a detour is free play or a look at an earlier pause, during which nothing is graded.
extension Walkthrough {
  /// Handles a line as the answer to the open question. Returns false if it is not an attempt to
  /// answer.
  mutating func takeAnswer(_ line: String) -> Bool {
    guard isAsking, !isOnDetour, let question = currentQuestion else { return false }
    let reading = reading(line)
    if AnswerReader.isShrug(line), reading.words == nil {
      say(
        .note,
        hidesSolution
          ? Message("(Take a guess, or type `hint` or `skip`.)", "（可以猜一个，也可以输入 `hint` 或 `skip`。）")
          : Message(
            "(Take a guess, or look around first. Type `skip` to see the answer.)",
            "（可以猜一个，也可以先查看一下；`skip` 会给出答案。）"))
      return true
    }
    switch reading {
    case .answer(let words), .reworded(let words):
      take(SessionInput.Answer(words: words, text: line), to: question)
    case .invalid:
      say(.note, AnswerReader.notUnderstood)
      say(.note, remindersFor(question))
    case .none: return false
    }
    return true
  }

  mutating func take(_ given: SessionInput.Answer, to question: Question) {
    if !AnswerReader.isLiteral(given.text, given.words) {
      say(.note, Message(reader(of: question).echo(given.words), role: .terminalOnly))
    }
    if phase == .asking { answer(given.words, question) } else { guess(given.words) }
  }

  package func reader(for line: String) -> AnswerReader? {
    isAsking && !isOnDetour && console.shellPrompt == nil ? currentQuestion.map(reader(of:)) : nil
  }

  package func reading(_ line: String, by reader: AnswerReader) -> AnswerReader.Reading {
    guard !Self.asksForHelp(line), ControlWord.find(line) == nil else { return .none }
    if let verb = Self.table.find(line), verb.name != "answer" { return .none }
    return reader.read(
      line: line, isCommand: { isCommand($0, isAlone: !line.contains(" ")) },
      isMisspelled: { !isCommand($0, isAlone: true) })
  }

  package func answer(in line: String) -> [String]? { reading(line.trimmed).words }

  package func wouldRejectAnswer(_ line: String) -> Bool {
    isAsking && Self.table.find(line)?.name ?? "answer" == "answer"
      && answer(in: line) == nil
  }

  /// The answer reader for a question, with its choices and its known answers.
  func reader(of question: Question) -> AnswerReader {
    var reader: AnswerReader = lesson.reader(question.form, at: step, currentPause, in: language)
    if question.form == .word || question.form == .list {
      reader.candidates = truth + question.wrong + question.synonyms
    }
    return reader
  }

  package var likelyAnswers: [String] {
    guard isAsking else { return [] }
    if let options = controls.choices, options.form == .choice { return options.letters }
    guard let question = currentQuestion else { return [] }
    return [question.right(in: console).joined(separator: " ")] + question.wrong
  }

  package var openQuestion: String? {
    guard isAsking, !isOnDetour else { return nil }
    for case .question(let parts) in questionBlocks.map(\.content) {
      return values.filled(parts).map(\.words).joined()
    }
    return nil
  }

  /// The letters of the open question's choices.
  package var choices: [String] { questionBlocks.choices.map(\.letter) }

  /// True if a line that begins with this word is a command. A misspelled command counts only if
  /// more words follow.
  private func isCommand(_ word: String, isAlone: Bool) -> Bool {
    Self.table.find(word) != nil || word.contains("/")
      || (isAlone ? console.has(command: word) : console.knows(command: word))
  }

  private mutating func answer(_ words: [String], _ question: Question) {
    // The share is the credit for the answer, in thousandths.
    let isRight = question.share(of: words, right: truth) == 1_000
    console.debugger.traceWalk = nil
    score.steps[index].attempts += 1
    score.steps[index].answer = words.joined(separator: ", ")
    // A scored question allows three attempts, and a prediction only one.
    if step.kind == .question, !isRight, score.steps[index].attempts < 3 {
      let verdict = Verdict(form: question.form, given: words, right: [], isRight: false)
      page { $0.show(verdict, Text("Not quite.", "不对。")) }
      if !show(part: "wrong " + words.joined(separator: " ")) { show(part: "wrong") }
      return
    }
    score.steps[index].settle(isRight ? .right : .wrong)
    if hidesSolution, !isRight {
      let verdict = Verdict(form: question.form, given: words, right: [], isRight: false)
      page { $0.show(verdict, Text("Incorrect.", "不对。")) }
    }
    closeAtStep(question, answer: words, isRight: isRight)
  }

  /// Closes the step's own question, and shows its experiment and its explanation.
  private mutating func closeAtStep(_ question: Question, answer: [String]?, isRight: Bool) {
    let closed = ClosedQuestion(
      question: question, pause: nil, answer: answer, truth: truth, isRight: isRight,
      firstEvent: consoleAtStepStart.eventCount)
    reveal(isEarned: isRight) { lesson in
      lesson.close(closed) { $0.runExperiment() }
      if !lesson.feedback(on: closed).isEmpty { lesson.page { $0.verbatim(.text, "\n") } }
      lesson.show(part: "explain")
      lesson.console.resetUndoLimit()
    }
    sayDone()
  }

  /// Runs the experiment before the learner answers, saves the resulting console, and returns the
  /// correct answer. A headless replay uses this to avoid running the experiment twice.
  mutating func runExperimentAhead(_ question: Question) -> [String] {
    for line in question.experiment { show(line) }
    consoleAfterExperiment = console
    defer { console = consoleAtStepStart }
    return question.right(after: console, firstEvent: consoleAtStepStart.world.journal.count)
  }

  /// Runs the experiment from the step's initial state, whatever the learner has done since.
  private mutating func runExperiment() {
    guard let question = currentQuestion else { return }
    // Reuse the result of `runExperimentAhead` if the learner has run no command in this step.
    if let saved = consoleAfterExperiment, lastLine.isEmpty,
      saved.sessionSettings == console.sessionSettings
    {
      console = saved
      experimentStarts[index] = nil
      return
    }
    if console.differs(from: consoleAtStepStart) {
      restoreConsole(to: consoleAtStepStart)
      say(
        .note,
        Text(
          "(The cluster is first reset to the start of this step.)",
          "（先把一切恢复到这一步开始时的样子。）"))
    }
    experimentStarts[index] = console.snapshot.trafficMark
    for line in question.experiment { show(line) }
    if !question.experiment.isEmpty { page { $0.verbatim(.text, "\n") } }
  }

  /// Handles `skip` at a question, which shows the answer.
  mutating func skipQuestion() {
    score.steps[index].sawSolution = true
    score.steps[index].settle(.skipped)
    if let question = currentQuestion { closeAtStep(question, answer: nil, isRight: false) }
  }
}

extension Console {
  /// True if anything other than Leases and Events was written, undone or broken since an earlier
  /// state.
  package func differs(from earlier: Console) -> Bool {
    let before = earlier.world
    // Changes to containers, images, files and machines are not in the cluster's store.
    if world.marks.sideEffectCount != before.marks.sideEffectCount { return true }
    guard world.journal.count >= before.journal.count,
      world.api.store.revision >= before.api.store.revision
    else { return true }
    // A different event at the same index means that history was undone and then rewritten.
    if let last = before.journal.last, world.journal[before.journal.count - 1]?.id != last.id {
      return true
    }
    guard let changes = try? world.api.store.changes(since: before.api.store.revision) else {
      return true
    }
    return changes.contains { $0.kind != Catalog.leases && $0.kind != Catalog.events }
  }
}
