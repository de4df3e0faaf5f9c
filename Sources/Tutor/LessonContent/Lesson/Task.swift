import Console
import Judging

/// A lesson step in which the learner must bring the world into a given state, by any method.
package struct Task: Sendable {
  package struct Hint: Sendable {
    package let id: String
    /// Checks that detect the mistake which this hint is for; empty for a general hint.
    package let when: [Check]
    /// True if the hint is shown automatically once its checks hold after a command.
    package let isPrompt: Bool
    /// True when the hint costs nothing and comes before the others.
    package let isFree: Bool
  }

  /// A typical wrong solution, with which `kubestep check` tests a hint.
  package struct Attempt: Sendable {
    package let lines: [String]
    /// The hint that this attempt must trigger.
    package let expectedHint: String
    package let line: Int?
  }

  package let goals: [Goal]
  /// In place of goals, a script that `done` runs. It exits with 0 if the task is solved.
  package let script: String?
  package let hints: [Hint]
  package let solution: [String]
  /// Alternative solutions.
  package let alternativeSolutions: [[String]]
  package let attempts: [Attempt]
  package let policy: TaskPolicy

  package var lacksSolution: Bool { script != nil && solution.isEmpty }
  package var checks: [Check] { goals.flatMap(\.checks) }

  /// The result of its goals or its script, before the shared guards.
  package func judgment(in judged: JudgedState) -> Judgment {
    var judged: JudgedState = judged
    judged.isGuarded = policy.isGuarded
    guard let script else { return Judgment(of: goals.map(\.checks), in: judged) }
    var copy: Console = judged.console
    return Judgment(of: copy.run(script: script, .separate), in: judged)
  }
}

extension Task {
  /// A task with one goal and all shared guards.
  init(goal: Goal, hints: [Hint] = [], solution: [String] = []) {
    self.init(
      goals: [goal], script: nil, hints: hints, solution: solution, alternativeSolutions: [],
      attempts: [], policy: .guarded)
  }
}
