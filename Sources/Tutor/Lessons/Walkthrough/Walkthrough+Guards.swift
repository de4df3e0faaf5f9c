import Console
import Judging
import LessonContent
import Timeline

/// Tests a task's shared guards: general requirements, such as breaking nothing else, that reject a
/// shortcut even though it meets the task's goals. They are tested once all the goals are met.
/// A `DeferredConsole` builds its world only when a guard needs it.
extension Walkthrough {
  /// True while the value that a goal expects would give away a solution or a cause.
  var hidesExpectedValues: Bool { hidesSolution || step.isDiagnosis }

  /// Nil if the task has no solution, because the guards learn from the solutions which side
  /// effects are intended.
  func sharedGuards(of task: Task) -> SharedGuards? {
    if let incident { return incident.guards }
    guard task.policy.isGuarded, !task.solution.isEmpty else { return nil }
    // The step's starting state as the author intended it, without the learner's earlier changes.
    let intended = DeferredConsole { [lesson, index, console] in
      var start: Console = lesson.steps[index].setUp(lesson.console(at: index, like: console))
      _ = lesson.steps[index].scripts.run(in: &start)
      return start
    }
    return SharedGuards(
      task.policy, solutions: [task.solution] + task.alternativeSolutions,
      start: DeferredConsole { [console] in console }, intendedStart: intended
    ) {
      var judged = JudgedState($0)
      judged.isGuarded = true
      return judged
    }
  }

  mutating func applyGuards(to judgment: inout Judgment) {
    guards.test(&judgment, at: console.timeline.position)
  }

  mutating func listViolations() {
    guard !guards.violations.isEmpty else { return }
    page { [guards, hidesExpectedValues, currentTask] in
      $0.list(
        guards.violations, hidesGoals: hidesExpectedValues, hiding: currentTask?.solution ?? [])
    }
    say(
      .note, Message("(Fix this, or type `undo` to take back a command.)", "（请修正，或输入 `undo` 撤销命令。）")
    )
  }
}
