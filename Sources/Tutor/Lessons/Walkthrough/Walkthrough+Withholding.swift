import Console
import CourseFormat
import LessonContent
import Markdown
import Messages
import Scoring

// What sessions show while `SessionSettings.withholdsSolutions` is set, and afterward.

extension Text {
  package static let solutionsWithheld = Text(
    "Solutions are not shown until your teacher releases them.", "老师公布解答之前，不会显示答案和解析。")
  package static let noMoreHints = Text(
    "There are no more hints. Type skip to move on.", "没有更多提示了。可以输入 skip 跳过。")
}

extension Walkthrough {
  /// True if the current step's solution is withheld. Predictions are exempt, because they earn no
  /// points and the lesson builds on their results.
  var hidesSolution: Bool { settings.withholdsSolutions && [.task, .question].contains(step.kind) }

  /// Runs a step's solution or experiment, which later steps need, and hides its output if
  /// solutions are withheld.
  ///
  /// - Parameter isEarned: true if the learner answered correctly, so that nothing needs hiding.
  mutating func reveal(isEarned: Bool = false, _ work: (inout Walkthrough) -> Void) {
    let start: Int = pendingSpans.count
    work(&self)
    guard hidesSolution, !isEarned else { return }
    pendingSpans.removeSubrange(start...)
    console.forgetCommands()
    say(.note, .solutionsWithheld)
  }

  package var solutions: [Span] {
    spans { page in
      for (stepIndex, step) in lesson.steps.enumerated() where step.kind != .predict {
        let title: String = lesson.text(in: language).step(step.id)?.title ?? step.id
        let truth: String = score.steps[stepIndex].truth ?? ""
        if case .task(let task) = step.content, step.incident == nil {
          page.say(.emphasis, "\(stepIndex + 1). \(title)")
          for line in task.solution { page.commandLine(line) }
          let opening: [Block] = lesson.text(in: language).step(step.id)?.opening ?? []
          page.folds = []
          page.withholdsFolds = false
          page.show(opening.filter { $0.fold != nil }, values)
        } else if !truth.isEmpty {
          page.say(.emphasis, "\(stepIndex + 1). \(title)")
          page.say(.text, Text("The answer is \(truth).", "答案是 \(truth)。")[language])
        }
      }
    }
  }
}

extension Walkthrough {
  package var helpPolicy: HelpPolicy {
    // During a visit, the step that the learner left is still open.
    var policy: HelpPolicy = visit?.savedLesson.helpPolicy ?? HelpPolicy()
    policy.lesson = lesson.id
    if phase == .asking, step.points > 0, !guidesStudy {
      let asked: [Block] = Array(
        questionBlocks.drop { if case .question = $0.content { false } else { true } })
      policy.question = (asked.isEmpty ? questionBlocks : asked).wording
    }
    for result in score.steps
    where settings.withholdsSolutions && result.possible > 0 && result.state != .right {
      policy.closedSteps.append(StudyLink(lesson: lesson.id, step: result.id))
    }
    return policy
  }
}
