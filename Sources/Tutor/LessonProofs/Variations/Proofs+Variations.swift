import Console
import Judging
import LessonContent
import Lessons

/// Connects `VariationProof` to lessons and, below, to practice tasks. It alters a task's solution
/// and verifies that harmless habits still pass and mistakes fail. The shared guards are the
/// requirements of every task, such as that unrelated objects still work.
extension LessonProof {
  /// - Parameter walkthrough: at the start of the task.
  mutating func vary(_ task: Task, _ step: Step, _ walkthrough: Walkthrough) {
    let sample: [Step] = options.sample(2, of: lesson.steps.filter { $0.kind == .task })
    guard !task.solution.isEmpty, sample.contains(where: { $0.id == step.id }) else { return }
    let (tried, problems): (Int, [VariationProof.Problem]) = VariationProof(
      id: step.id, solution: PlayedSolution(task.solution, from: walkthrough.console),
      policy: task.policy, endsWhenSolved: true
    ) { judged, _ in
      var judgment: Judgment = task.judgment(in: judged)
      if judgment.isSolved { walkthrough.guards.shared?.apply(to: &judgment) }
      return judgment
    }.run(seed: 1, isSample: options.isQuick)
    count("variations", tried)
    proof.unguardedVariations += problems.filter(\.needsGuards).map { "\(step.id): \($0.name)" }
    for problem in problems where !problem.needsGuards {
      fail(as: .advice, step.line, "\(step.id): \(problem.finding)")
    }
  }
}

extension PracticeProof {
  mutating func vary(
    _ task: TaskSpec, _ template: Template, from start: Console, _ guards: SharedGuards
  ) {
    // Each fault of a pair is varied by itself.
    guard let seed = variationSeed, template.combination == nil else { return }
    // Only exam tasks have a topic.
    let isExam: Bool = !template.topic.isEmpty
    let (tried, problems): (Int, [VariationProof.Problem]) = VariationProof(
      id: template.id, solution: PlayedSolution(task.solution, from: start), policy: task.policy,
      endsWhenSolved: !isExam
    ) { judged, isExpectedToPass in
      let judgment: Judgment =
        isExam && isExpectedToPass
        ? task.lastingMarks(in: judged.console) : task.judged(in: judged.console, atRest: isExam)
      return judgment.isSolved ? task.applying(guards, to: judgment) : judgment
    }.run(seed: seed, isSample: options.isQuick)
    count("variations", tried)
    proof.unguardedVariations += problems.filter(\.needsGuards).map { "\(template.id): \($0.name)" }
    for problem in problems where !problem.needsGuards {
      fail(as: .advice, template, problem.finding)
    }
  }
}
