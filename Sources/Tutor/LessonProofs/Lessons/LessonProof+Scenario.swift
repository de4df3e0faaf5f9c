import Judging
import LessonContent
import Lessons
import Typography

/// The parts of `kubestep check` for Killercoda and Katacoda scenarios, and for tasks with a verify
/// script. A dry run types the commands in a scenario's text to see how far they get.
extension LessonProof {
  /// Reports the dry run of an imported scenario. A scenario has no solutions to verify, so its
  /// findings are only advice.
  mutating func playScenario() {
    let run = ScenarioDryRun(lesson)
    for note in lesson.limitNotes { fail(as: .advice, nil, note[options.language]) }
    for (step, text) in run.findings {
      fail(as: .advice, nil, "\(step): \(text[options.language])")
    }
    count("commands", run.commandCount)
    count("tasks", lesson.steps.count { $0.kind == .task })
    count("tasks solved by their text", run.solvedCount)
    proof.verdict = run.verdict.text[options.language]
    if case .stops = run.verdict { proof.stops = true }
  }

  /// Warns that a task could not be verified, and continues as if it were solved.
  mutating func pass(_ step: Step, unproved reason: String, _ walkthrough: inout Walkthrough) {
    fail(as: .advice, step.line, "\(step.id): \(reason)")
    walkthrough.score.steps[walkthrough.index].settle(.right)
    walkthrough.sayDone()
  }

  /// Plays a task that a verify script judges instead of checks.
  mutating func play(verified task: Task, _ step: Step, _ walkthrough: inout Walkthrough) {
    if task.judgment(in: walkthrough.judged).isSolved {
      fail(step.line, "\(step.id): the verify script already passes before the task starts")
    }
    guard !task.solution.isEmpty else {
      return pass(step, unproved: "without a solution, this task is not proved", &walkthrough)
    }
    for line in task.solution { type(line, &walkthrough, step) }
    if let limitation = task.judgment(in: walkthrough.judged).limitation {
      return pass(step, unproved: limitation.finding, &walkthrough)
    }
    let output: String = walkthrough.type("done").squeezed.truncated(to: 300)
    if walkthrough.phase != .over {
      fail(
        in: walkthrough, step.line, "\(step.id): the solution fails the verify script: \(output)")
    }
  }
}
