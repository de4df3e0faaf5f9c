import Judging
import LessonContent
import Messages

extension LessonProof {
  /// Checks that a learner can read every line of each task's checklist.
  mutating func checkGoals() {
    for step in lesson.steps {
      guard case .task(let task) = step.content else { continue }
      for goal in task.goals { check(goal, of: step) }
    }
  }

  private mutating func check(_ goal: Goal, of step: Step) {
    guard let text = goal.text else {
      return fail(
        as: .course, goal.line,
        "\(step.id): this check has no goal; write {goal: TEXT, when: [CHECKS]}")
    }
    for language in Language.allCases {
      if !text[language].isReadableAsGoal {
        fail(
          as: .style, goal.line,
          "\(step.id): write the goal in words, without JSONPath, regular expressions or pipes")
      }
      for problem in goal.block(in: language).map({ Measure.problems(in: $0, language) }) ?? [] {
        fail(as: .style, goal.line, problem)
      }
    }
  }
}
