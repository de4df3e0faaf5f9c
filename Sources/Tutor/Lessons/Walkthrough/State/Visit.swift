import Scoring

/// A return to one or more earlier steps.
struct Visit: Sendable {
  /// The lesson as the learner left it. It is not on a visit itself.
  let home: Walkthrough
  /// The indexes of the steps that follow the current one.
  private var remaining: [Int]

  init(from home: Walkthrough, then remaining: [Int]) {
    self.home = home
    self.remaining = remaining
  }

  /// Nil when it is time to go home.
  mutating func takeNextStep() -> Int? { remaining.isEmpty ? nil : remaining.removeFirst() }

  /// The score at home, improved by what the learner earned on the visit.
  func score(after visited: Score, _ rules: Rules) -> Score {
    var kept: Score = home.score
    for (index, result) in visited.steps.enumerated() {
      // What a visit reveals about a step that is still open is charged, too.
      let isOpen: Bool = rules.chargesVisitsToOpenSteps && kept.steps[index].state == .open
      let guesses: [Int: Bool] = kept.steps[index].guesses.merging(result.guesses) { $0 || $1 }
      if isOpen || result.isBetter(than: kept.steps[index]) { kept.steps[index] = result }
      kept.steps[index].guesses = guesses
    }
    if kept.steps[home.index].state == .open, visited.steps[home.index].sawSolution {
      kept.steps[home.index].sawSolution = true
    }
    return kept
  }
}

extension StepResult {
  fileprivate func isBetter(than other: StepResult) -> Bool {
    guard state != .open else { return false }
    return points > other.points || state == .right && other.state != .right
  }
}
