import Answers
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Markdown
import Messages
import Scoring
import Shell

/// Plays a lesson from start to end, with each solution, wrong attempt, correct and wrong answer,
/// and pause of a walk.
///
/// This is the core of `kubestep check`. A `Walkthrough` is the session that a learner would have,
/// and its `truth` is the correct answer to the current question. `fail` reports a finding, and
/// `isSound` is true until the first error. The `audit` methods look for commands that failed.
extension LessonProof {
  mutating func play(in language: Language) {
    var started: Walkthrough?
    let log: [CommandLog.Line] = CommandLog.record {
      started = Walkthrough(lesson, SessionSettings(language: language))
    }
    guard var walkthrough = started else { return }
    auditStart(of: walkthrough, log)
    let takesDetours: Bool = language == lesson.languages.first && !options.isQuick
    let opening: [Span] = walkthrough.takeSpans()
    checkScreen(opening, walkthrough)
    time(input: nil, output: opening, walkthrough)
    for (index, step) in lesson.steps.enumerated() {
      guard walkthrough.index == index else {
        return fail(
          step.line, "\(step.id) is unreachable: the lesson stops at \(walkthrough.step.id)")
      }
      // A stand-in replaces a step that could not be decoded, which is already reported.
      guard !step.isStandIn else {
        leave(&walkthrough)
        continue
      }
      if takesDetours, isSound { checkResume(to: step, walkthrough) }
      // Check the step's opening. A walk that starts by itself has already changed the world.
      let source: Entry = entry(of: step)
      let start: String = "at the start of \(step.id)"
      var atStart: Walkthrough = walkthrough
      if walkthrough.currentWalk?.autostarts == true {
        atStart.console = atStart.consoleAtStepStart
      }
      // An incident has broken what its step needs.
      if step.incident == nil { checkClaims(step.needs, "needs", of: source, atStart, start) }
      checkClaims(step.claims, "claims", of: source, atStart, start)
      if !options.isQuick { checkLive(of: step, atStart, language) }
      auditText(atStart) { $0.isEmpty || step.showsBeforeResult(part: $0) }
      // Answer or solve the step.
      switch step.content {
      case .text: break
      case .walk(let walk): play(walk, step, &walkthrough)
      case .predict(let question), .question(let question):
        // Wrong answers do not count toward the lesson's duration.
        let cleanSeconds: [Double] = seconds
        if !options.isQuick { checkWrongAnswers(question, step, walkthrough) }
        seconds = cleanSeconds
        play(question, step, &walkthrough)
      case .task where step.incident != nil: playIncident(step, &walkthrough)
      case .task(let task):
        let start: Walkthrough = walkthrough
        if task.script != nil {
          play(verified: task, step, &walkthrough)
        } else {
          if takesDetours { checkAlternatives(task, step, walkthrough) }
          play(task, step, &walkthrough)
        }
        // Once the solution has passed, test the task's checks with altered solutions.
        if language == lesson.languages.first, walkthrough.score.steps[index].attempts > 0,
          walkthrough.score.steps[index].state == .right
        {
          vary(task, step, start)
        }
      }
      // Check the step's result, and press Enter to go on.
      if walkthrough.index == index, walkthrough.phase == .over {
        auditText(walkthrough, where: step.showsWithResult)
      }
      checkClaims(step.proves, "proves", of: source, walkthrough, "at the end of \(step.id)")
      type("", &walkthrough, step)
      // Skipping a step that failed lets the later ones show their own problems.
      if !isSound, walkthrough.index == index { leave(&walkthrough) }
    }
    isTimed = walkthrough.isComplete && !lesson.steps.contains(where: \.isStandIn)
    guard isSound else { return }
    if !walkthrough.isComplete { fail(nil, "the lesson does not finish after its last step") }
    if walkthrough.score.points != walkthrough.score.possible {
      fail(
        nil,
        "the correct answers and solutions earn only \(walkthrough.score.points) of \(walkthrough.score.possible) points"
      )
    }
  }

  /// Reports each claim that fails in the walkthrough's current state.
  ///
  /// - Parameters:
  ///   - field: the field of `source` that lists the claims, for line numbers.
  ///   - moment: when the claims are checked, for the message, such as `at the end of STEP`.
  mutating func checkClaims(
    _ claims: [Check], _ field: String, of source: Entry, _ walkthrough: Walkthrough,
    _ moment: String
  ) {
    guard !claims.isEmpty else { return }
    count("assertions", claims.count)
    var failures: [(index: Int, message: String)] = []
    let log: [CommandLog.Line] = CommandLog.record {
      failures = claims.failures(in: walkthrough.judged)
    }
    if failures.isEmpty, walkthrough.language == lesson.languages.first {
      audit(walkthrough.step, at: source[field]?.line) { $0.check(claims, in: log) }
    }
    for (index, message) in failures {
      fail(
        in: walkthrough, source.line(ofCheck: index, in: field),
        "assertion failed \(moment): \(message)")
    }
  }

  /// Checks that an opening's live values exist and that its commands change nothing.
  private mutating func checkLive(of step: Step, _ walkthrough: Walkthrough, _ language: Language) {
    let text = lesson.text(in: language)
    guard let stepText = text.step(step.id) else { return }
    for block in stepText.opening {
      if case .commands(let lines) = block.content {
        for line in lines { checkLive(line, block, text, walkthrough) }
      }
      for case .live(let expression) in block.inlines {
        count("live values")
        if walkthrough.values.value(of: expression) == nil {
          fail(text, block.line, "{{\(expression)}} cannot be evaluated at this step")
        }
      }
    }
  }

  private mutating func checkLive(
    _ line: String, _ block: Block, _ text: LessonText, _ walkthrough: Walkthrough
  ) {
    count("live commands")
    var copy = walkthrough.console
    copy.type([line])
    if copy.differs(from: walkthrough.console) {
      fail(
        text, block.line,
        "$ \(line) changes the world; commands in a console block must be read-only")
    }
  }

  /// Types a line as a learner would, and checks the resulting screen, commands and live values.
  /// Returns the log of the commands that ran.
  @discardableResult
  mutating func type(_ line: String, _ walkthrough: inout Walkthrough, _ step: Step) -> [CommandLog
    .Line]
  {
    let index: Int = walkthrough.index
    var spans: [Span] = []
    let log: [CommandLog.Line] = CommandLog.record {
      spans = walkthrough.run(line) { Console.noDisk($0) }
    }
    if walkthrough.language == lesson.languages.first,
      walkthrough.index == index && step.kind != .task || step.kind == .walk
    {
      auditLines(of: step, log)
    }
    if walkthrough.index != index { auditStart(of: walkthrough, log) }
    time(input: (line, index), output: spans, walkthrough)
    let printed = spans.map(\.text).joined()
    // What the learner's own commands print is not part of a pause.
    // `table` holds the tutor's own commands, such as `answer` and `skip`.
    let isLearnerCommand = Walkthrough.table.find(line) == nil
    checkScreen(isLearnerCommand ? Array(spans.drop { $0.style != .right }) : spans, walkthrough)
    if isLearnerCommand, printed.contains("kubestep: not simulated") {
      fail(
        as: .warning, step.line,
        "\(step.id): this command uses a feature that is not simulated: \(line)")
    }
    // Code may show a Go template.
    let prose: String = spans.filter { $0.style != .code && $0.style != .command }.map(\.text)
      .joined()
    if prose.contains("{{") {
      fail(step.line, "\(step.id): a live value failed; the output contains \"{{\"")
    }
    return log
  }

  // MARK: Questions

  private mutating func play(_ question: Question, _ step: Step, _ walkthrough: inout Walkthrough) {
    guard walkthrough.truth.count >= 1, question.form != .choice || walkthrough.truth.count == 1
    else {
      return fail(
        in: walkthrough, step.line,
        "\(step.id): expected one correct answer, found \(walkthrough.truth.count): \(walkthrough.truth.joined(separator: " "))"
          .trimmed + question.evidence(in: walkthrough.console, withCause: false)
      )
    }
    checkFeedback(question, at: nil, truth: walkthrough.truth, in: walkthrough)
    let start: Console = walkthrough.console
    type("answer " + walkthrough.truth.joined(separator: " "), &walkthrough, step)
    auditAnswer(
      of: question, entry(of: step)["answer"], named: step.id,
      asked: lesson.questionBlocks(at: step, nil, in: walkthrough.language),
      walkthrough, from: start)
    if walkthrough.score.steps[walkthrough.index].state != .right {
      fail(step.line, "\(step.id): the correct answer is rejected")
    }
  }

  /// Checks that each of the question's listed wrong answers is valid, and is marked wrong.
  private mutating func checkWrongAnswers(
    _ question: Question, _ step: Step, _ walkthrough: Walkthrough
  ) {
    if question.wrong.isEmpty {
      fail(as: .style, step.line, "\(step.id): list at least one common wrong answer in wrong")
    }
    if case .choices(let choices) = question.answerSource, question.wrong.count + 1 < choices.count
    {
      fail(as: .style, step.line, "\(step.id): list every incorrect choice in wrong")
    }
    for wrong in question.wrong {
      guard let answer = question.read(wrong) else {
        fail(step.line, "\(step.id): \(wrong) in wrong is not a valid answer for this form")
        continue
      }
      guard answer != walkthrough.truth else {
        fail(step.line, "\(step.id): \(wrong) is listed in wrong, but it is the correct answer")
        continue
      }
      var copy = walkthrough
      type("answer " + answer.joined(separator: " "), &copy, step)
      if walkthrough.language == lesson.languages.first { count("wrong answers") }
      let state = copy.score.steps[copy.index].state
      // A prediction has one try. A question can stay open after a wrong answer.
      if step.kind == .predict ? state != .wrong : state == .right {
        fail(step.line, "\(step.id): the wrong answer \(wrong) is accepted")
      }
    }
  }

  // MARK: Tasks

  private mutating func playIncident(_ step: Step, _ walkthrough: inout Walkthrough) {
    guard walkthrough.phase == .working, let task = walkthrough.currentTask else {
      return fail(
        step.line,
        "\(step.id): no incident can start, because its URL does not answer or no fault applies")
    }
    count("incidents")
    for line in task.solution where walkthrough.phase == .working { walkthrough.type(line) }
    if walkthrough.phase != .over {
      fail(step.line, "\(step.id): the repair does not finish the task")
    }
  }

  private mutating func play(_ task: Task, _ step: Step, _ walkthrough: inout Walkthrough) {
    if task.checks.allHold(in: walkthrough.judged) {
      fail(step.line, "\(step.id): the checks already pass before the task starts")
      walkthrough.type("skip")
      return
    }
    if walkthrough.language == lesson.languages.first { proveWhy(in: walkthrough) }
    let start: Console = walkthrough.console
    var log: [CommandLog.Line] = []
    for line in task.solution { log += type(line, &walkthrough, step) }
    // Either the solution failed, or it passed but triggered a hint, or it passed cleanly.
    if walkthrough.phase != .over {
      if let limitation = task.judgment(in: walkthrough.judged).limitation {
        return pass(step, unproved: limitation.finding, &walkthrough)
      }
      if walkthrough.language == lesson.languages.first || isSound {
        explain(task, step, "the solution", task.solution, from: start, to: walkthrough)
      }
    } else if let hint = walkthrough.hints.last {
      fail(step.line, "\(step.id): the solution triggers the hint \(hint)")
    } else if walkthrough.language == lesson.languages.first {
      auditLines(of: step, log)
      let checks: [Check] = task.checks.filter { !$0.commands.isEmpty }
      log = CommandLog.record { _ = checks.allHold(in: walkthrough.judged) }
      audit(step, at: entry(of: step)["checks"]?.line) { $0.check(checks, in: log) }
    }
  }

  /// Reports the commands of a solution that fail, and each check that it does not pass.
  private mutating func explain(
    _ task: Task, _ step: Step, _ name: String, _ lines: [String], from start: Console,
    to end: Walkthrough
  ) {
    if mergeIntoRootFailure(end) { return }
    var console: Console = start
    for message in console.failures(of: lines) {
      fail(step.line, "\(step.id): in \(name), \(message)")
    }
    let failures: [(index: Int, message: String)] = task.checks.failures(in: end.judged)
    let advice: String =
      Outlook(end.judged).seconds(until: task.checks).map {
        "; it only needs time, so make it a list that ends with \"sleep \($0)\""
      } ?? ""
    if failures.isEmpty { fail(step.line, "\(step.id): \(name) does not finish the task") }
    for (index, message) in failures {
      fail(
        in: end, entry(of: step).line(ofCheck: index, in: "checks"),
        "\(step.id): \(name) fails the check \(message)\(advice)")
    }
  }

  /// Checks that each alternative solution passes, and that each wrong attempt fails and triggers
  /// its expected hint.
  private mutating func checkAlternatives(_ task: Task, _ step: Step, _ walkthrough: Walkthrough) {
    if task.attempts.count < 3 {
      fail(as: .style, step.line, "\(step.id): list at least three wrong solutions in attempts")
    }
    if !task.hints.contains(where: \.when.isEmpty) {
      fail(as: .style, step.line, "\(step.id): add a general hint, without a when condition")
    }
    for (number, solution) in zip(1..., task.alternativeSolutions) {
      var copy = walkthrough
      let log: [CommandLog.Line] = CommandLog.record { for line in solution { copy.type(line) } }
      count("alternative solutions")
      if copy.phase != .over {
        explain(
          task, step, "solution \(number) in others", solution, from: walkthrough.console, to: copy)
      } else {
        audit(step, at: entry(of: step)["others"]?.line) { $0.check(solution, in: log) }
      }
    }
    for attempt in task.attempts {
      var copy = walkthrough
      copy.sessionSettings.isHeadless = true
      for line in attempt.lines { copy.type(line) }
      count("wrong attempts")
      if copy.phase == .over {
        fail(
          attempt.line,
          "this wrong attempt passes the checks: \(attempt.lines.joined(separator: "; "))")
        continue
      }
      if isBuiltIn,
        let text = task.judgment(in: copy.judged).unusableEvidence
      {
        fail(attempt.line, "after this attempt, " + text)
      }
      // Some hints appear only when the learner asks for a verdict.
      if copy.hints.last == nil { copy.type("done") }
      if !step.showsBeforeResult(part: "hint " + attempt.expectedHint) {
        auditText(copy) { $0 == "hint " + attempt.expectedHint }
      }
      if copy.hints.last != attempt.expectedHint {
        fail(
          attempt.line,
          "this attempt triggers \(copy.hints.last ?? "no hint"), but draws expects \(attempt.expectedHint): \(attempt.lines.joined(separator: "; "))"
        )
      }
    }
  }
}

extension Step {
  /// True for the sections of text that a learner can see while the world is as the step began.
  fileprivate func showsBeforeResult(part name: String) -> Bool {
    guard case .task(let task) = content else {
      return name == "hint" || kind == .question && name.hasPrefix("wrong")
    }
    return task.hints.contains { $0.when.isEmpty && name == "hint " + $0.id }
  }

  fileprivate func showsWithResult(part name: String) -> Bool {
    ["explain", "solved", "right", "skipped"].contains(name)
      || kind == .predict && name.hasPrefix("wrong")
  }
}

extension Walkthrough {
  /// Runs a line without access to the disk, and returns its output.
  @discardableResult
  mutating func type(_ line: String) -> String {
    run(line) { Console.noDisk($0) }.map(\.text).joined()
  }
}
