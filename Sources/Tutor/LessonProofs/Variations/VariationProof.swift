import Judging
import Lessons
import Simulation
import Tree
import Typography

/// Tests a task's checks: harmless habits must keep the full score, and mistakes must lose it.
///
/// This is mutation testing for `kubestep check`. Each `Variation` adds, drops or replaces commands
/// of the author's solution. `policy` has the variations that the author has waived.
struct VariationProof {
  /// A variation that gets the wrong verdict.
  struct Problem {
    let name: String
    let message: String
    /// True if the task has no shared guards, and enabling them would handle this kind of
    /// variation.
    var needsGuards: Bool = false
  }

  let id: String
  let solution: PlayedSolution
  let policy: TaskPolicy
  /// True for a lesson or quiz task, which ends as soon as its goals are met.
  let endsWhenSolved: Bool
  /// Judges a state. The second argument is true if the state is expected to pass, in which case
  /// the judge allows the same waiting time that a learner gets.
  let judge: (JudgedState, Bool) -> Judgment

  /// - Parameter isSample: true to try only one variation, which the seed picks.
  /// - Returns: the number of variations that were tried, and each wrong verdict.
  func run(seed: UInt64, isSample: Bool) -> (count: Int, problems: [Problem]) {
    var hash = TextHash()
    hash.mix(id)
    var random: Random = Random(seed: seed).derived(UInt64(truncatingIfNeeded: hash.value))
    var all: [Variation] =
      solution.habits(endsWhenSolved: endsWhenSolved) + solution.mistakes(&random)
    all.removeAll { policy.waives($0.kind, target: $0.target) }
    if isSample, !all.isEmpty { all = [all[random.below(all.count)]] }
    return (
      all.count,
      problems(ofHabits: all.filter(\.isHarmless))
        + all.filter { !$0.isHarmless }.compactMap(problem)
    )
  }

  /// Runs all habits together, and separately only to find which one causes a failure.
  private func problems(ofHabits habits: [Variation]) -> [Problem] {
    guard var combined = habits.first else { return [] }
    combined.before = habits.flatMap(\.before)
    combined.after = habits.flatMap(\.after)
    guard let failure = problem(of: combined) else { return [] }
    let causes: [Problem] = habits.compactMap(problem)
    return causes.isEmpty ? [failure] : causes
  }

  private func problem(of variation: Variation) -> Problem? {
    let judged: JudgedState = solution.varied(by: variation)
    guard variation.isEffective(judged.console) else { return nil }
    let judgment: Judgment = judge(judged, variation.isHarmless)
    guard judgment.isSolved != variation.isHarmless || judgment.limitation != nil else {
      return nil
    }
    let name: String = "\(variation.kind.rawValue) \(variation.target.truncated(to: 100))".trimmed
    if let limitation = judgment.limitation {
      return Problem(name: name, message: limitation.finding)
    }
    let commands: String = variation.description.truncated(to: 300)
    let verdict: String =
      variation.isHarmless
      ? "the score falls \(commands) (\(judgment.summary))" : "the score stays full \(commands)"
    return Problem(
      name: name, message: verdict + "; fix the checks, or add it to waive",
      needsGuards: !policy.isGuarded && ![.nothing, .drop, .look, .wait].contains(variation.kind))
  }
}

extension VariationProof.Problem {
  var finding: String { "variation \"\(name)\": \(message)" }
}

extension Judgment {
  /// The first reason that the task is not solved, for its author.
  var summary: String {
    if let violation = violations.first {
      return "the \(violation.kind.rawValue) guard fails: " + violation.difference.description
    }
    return met.indices.lazy.flatMap(differences(ofGoal:)).first?.description
      ?? "a check of the last command fails"
  }
}
