/// The state of a `visit` command, which reopens one or more earlier steps.
struct Visit: Sendable {
  /// The lesson as the learner left it, to restore when the visit ends. It has no visit of its own.
  let savedLesson: Walkthrough
  /// The indexes of the steps that are still to be visited.
  private var remaining: [Int]

  init(from home: Walkthrough, then remaining: [Int]) {
    self.savedLesson = home
    self.remaining = remaining
  }

  /// Removes and returns the next step to visit; nil when the visit is over.
  mutating func takeNextStep() -> Int? { remaining.isEmpty ? nil : remaining.removeFirst() }

  /// The saved lesson's score, improved by what the learner earned during the visit.
  func score(after visited: Score) -> Score {
    var kept: Score = savedLesson.score
    for (index, result) in visited.steps.enumerated() {
      // Hints and solutions that a visit shows for an unfinished step are charged too.
      let isOpen: Bool = kept.steps[index].state == .open
      let guesses: [Int: Bool] = kept.steps[index].guesses.merging(result.guesses) { $0 || $1 }
      if isOpen || result.isBetter(than: kept.steps[index]) { kept.steps[index] = result }
      kept.steps[index].guesses = guesses
    }
    if kept.steps[savedLesson.index].state == .open, visited.steps[savedLesson.index].sawSolution {
      kept.steps[savedLesson.index].sawSolution = true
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
