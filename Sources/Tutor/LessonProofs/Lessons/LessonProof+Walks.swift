import Answers
import Console
import CourseFormat
import LessonContent
import Lessons
import Shell
import Snapshots
import Timeline

/// Plays a walk for `kubestep check`. A walk is a step that runs commands and pauses at chosen
/// events. At a pause, the learner may predict what happens next, or inspect the world with a
/// command. `Walkthrough` is the lesson's session, and its `truth` is the correct answer.
extension LessonProof {
  /// Checks that a built-in lesson has at least two walks, and that each pause has a prediction or
  /// an inspection. The last of several pauses is exempt.
  mutating func checkWalks() {
    var count: Int = 0
    for step in lesson.steps {
      guard case .walk(let walk) = step.content else { continue }
      count += 1
      for pause in walk.pauses.prefix(max(1, walk.pauses.count - 1))
      where pause.prediction == nil && pause.inspection == nil {
        fail(as: .course, step.line, "\(step.id): pause \(pause.id) needs predict or inspect")
      }
    }
    // A project, in which the learner builds what its incidents break, shows nothing by itself.
    if count < 2, lesson.steps.allSatisfy({ $0.incident == nil }) {
      fail(as: .course, nil, "expected at least 2 walks, found \(count)")
    }
  }

  mutating func play(_ walk: Walk, _ step: Step, _ walkthrough: inout Walkthrough) {
    let explains: Bool = lesson.text(in: .english).step(step.id)?.part("explain") != nil
    let start: Walkthrough = walkthrough
    if !walk.autostarts { type("", &walkthrough, step) }
    for (number, pause) in walk.pauses.enumerated() {
      let source: Entry =
        entry(of: step)["pauses"]?.items.dropFirst(number).first ?? entry(of: step)
      guard walkthrough.phase == .paused(number) else {
        return fail(
          in: walkthrough.index == start.index ? walkthrough : start,
          source["event"]?.line ?? source.line,
          "\(step.id): the walk never reaches pause \(pause.id)"
            + nearestChanges(to: pause.event, in: start))
      }
      count("pauses")

      checkClaims(pause.claims, "claims", of: source, walkthrough, "at pause \(pause.id)")
      auditText(walkthrough) { $0 == "pause " + pause.id }
      let isLast: Bool = number == walk.pauses.count - 1
      if let prediction = pause.prediction {
        guard explains || !isLast else {
          return fail(step.line, "\(step.id) ends with a prediction, so it needs \"### explain\"")
        }
        play(prediction, at: pause, step, &walkthrough)
        auditAnswer(
          of: prediction.question, source["predict"], named: "\(step.id)/\(pause.id)",
          asked: lesson.questionBlocks(at: step, pause, in: walkthrough.language), walkthrough,
          from: walkthrough.consoleAtStepStart)
        continue
      }
      if let inspection = pause.inspection { play(inspection, at: pause, step, &walkthrough) }
      if explains || !isLast { type("", &walkthrough, step) }
    }
  }

  private mutating func play(
    _ prediction: Walk.Prediction, at pause: Walk.Pause, _ step: Step,
    _ walkthrough: inout Walkthrough
  ) {
    let location: String = "\(step.id), pause \(pause.id)"
    if case .choices(let choices) = prediction.question.answerSource,
      choices.map(\.id) != walkthrough.choices
    {
      fail(
        step.line,
        "\(location): the text and lesson.yaml offer different choices: the text has [\(walkthrough.choices.joined(separator: ", "))] and needs [\(choices.map(\.id).joined(separator: ", "))], each on a line like \"a. Text\""
      )
    }
    walkthrough.truth = []
    let asking: Walkthrough = walkthrough
    type("skip", &walkthrough, step)
    count("predictions at pauses")
    let truth: [String] = walkthrough.truth
    // The next pause reports a walk that did not get there.
    guard !walkthrough.walkState.hasFailed else { return }
    checkFeedback(prediction.question, at: pause, truth: truth, in: asking)
    if truth.isEmpty || prediction.question.form == .choice && truth.count > 1 {
      fail(
        in: walkthrough, step.line,
        "\(location): expected one correct answer, found \(truth.count): \(truth.joined(separator: " "))"
      )
    }
  }

  private mutating func play(
    _ inspection: Walk.Inspection, at pause: Walk.Pause, _ step: Step,
    _ walkthrough: inout Walkthrough
  ) {
    let before: Console = walkthrough.console
    var spans: [Span] = []
    let log: [CommandLog.Line] = CommandLog.record {
      spans = walkthrough.run(inspection.command) { Console.noDisk($0) }
    }
    count("inspections")
    time(input: (inspection.command, walkthrough.index), output: spans, walkthrough)
    let location: String = "\(step.id), pause \(pause.id)"
    // The pause stops waiting once a command has printed what the inspection looks for.
    guard walkthrough.waitingPause == nil else {
      let output: String = spans.map(\.text).joined().trimmed
      return fail(
        in: walkthrough, step.line,
        "\(location): unexpected output from \(inspection.command): \(output)")
    }
    // For a `rewind` inspection, the change that it went back to must match `to`.
    if let target = inspection.target,
      walkthrough.console.snapshot.shownChange.map({ target.matches($0, before.world) }) != true
    {
      fail(step.line, "\(location): no earlier change matches the event in to")
    }
    if walkthrough.console.timeline.branch.injections.count
      > before.timeline.branch.injections.count,
      walkthrough.console.differs(from: before)
    {
      fail(as: .warning, step.line, "\(location): \(inspection.command) is not read-only")
    }
    if walkthrough.language == lesson.languages.first {
      audit(step) { $0.check([inspection.command], in: log, seeking: inspection.shows) }
    }
    auditText(walkthrough) { $0 == "seen " + pause.id }
    // A more verbose command can print the marked lines without highlighting them.
    let output: String = spans.map(\.text).joined()
    shownMarks += step.marks.filter { output.contains($0) }.map { (step.id, $0) }
    checkScreen(spans, walkthrough, needsMark: false)
    // The inspection rewound time. Return to the present, where the step's `proves` is checked.
    if inspection.target != nil { walkthrough.console.timeline.go(to: before.timeline.position) }
  }
}
