import Console
import LessonContent
import Lessons
import Narration

extension LessonProof {
  /// In an unsolved task, `why` must start from a goal and never deny the problem.
  mutating func proveWhy(in walkthrough: Walkthrough) {
    var copy: Walkthrough = walkthrough
    var roles: [Reasoning.Row.Role] = []
    for span in copy.run("why", readFile: { Console.noDisk($0) }) {
      if case .endOfPassage(.why(let rows)) = span.source { roles += rows.map(\.role) }
    }
    let step: Step = walkthrough.step
    if roles.first != .goal || roles.contains(.healthy) {
      fail(
        as: .warning, step.line, "\(step.id): why finds no problem, although the task is not solved"
      )
    } else if step.isDiagnosis, step.points > 0, !roles.contains(.evidence) {
      fail(
        as: .style, step.line,
        "\(step.id): why has nothing to suggest; name a read-only command in the text or a free hint"
      )
    }
  }
}
