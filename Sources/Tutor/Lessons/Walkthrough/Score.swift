import LessonContent
import Scoring

/// The result of one step.
package struct StepResult: Hashable, Sendable {
  package enum State: String, Sendable, CaseIterable {
    /// Not finished.
    case open
    /// Read, watched, answered rightly or solved.
    case right
    case wrong
    /// Left with the answer shown.
    case skipped
    /// Its check could not run.
    case unchecked
  }

  package let id: String
  package let kind: Step.Kind
  package let possible: Int
  package var state = State.open
  package var attempts = 0
  /// The hints that were charged for.
  package var hints = 0
  /// The IDs of the hints whose text has been shown, whether asked for or not.
  var seenHints: [String] = []
  package var sawSolution = false
  /// True when the hints ran out and the solution was shown, at the cost of a hint.
  var sawSolutionAsHint: Bool = false
  package var answer: String?
  package var truth: String?
  /// The unsimulated feature that left it unchecked.
  var reason: String?
  package var points = 0
  /// True when the step was done before, in another version of the lesson.
  package var isEarlier = false

  /// The number of predictions at a walk's pauses.
  let pausePredictions: Int
  /// Whether the learner's first guess was right, by the pause's index.
  package internal(set) var guesses: [Int: Bool] = [:]

  package init(_ step: Step) {
    pausePredictions = step.walkPauses.count { $0.prediction != nil }
    id = step.id
    kind = step.kind
    possible = step.points
  }

  /// True when the learner's prediction was wrong.
  package var isSurprise: Bool { kind == .predict && state == .wrong }
}

/// The results of a lesson so far.
package struct Score: Hashable, Sendable {
  package var steps: [StepResult]

  /// Where nothing is counted step by step.
  package init() { steps = [] }

  package init(_ lesson: Lesson) { steps = lesson.steps.map(StepResult.init) }

  package var points: Int { steps.reduce(0) { $0 + $1.points } }
  package var possible: Int { steps.reduce(0) { $0 + $1.possible } }
}

extension StepResult {
  /// The result as recordings and reports have it.
  var item: ScoredItem {
    var item = ScoredItem(id: id, kind: kind.rawValue, outcome: outcome, maximum: possible * 1000)
    item.attempts = attempts
    item.hints = hints
    item.score = isEarlier ? 0 : points * 1000
    item.answer = answer
    if state == .unchecked { item.reason = reason }
    // An open question's answer is not written where the learner can read it.
    if state != .open { item.truth = truth }
    return item
  }

  private var outcome: ScoredItem.Outcome {
    if isEarlier { return .earlier }
    return switch state {
    case .open: .open
    case .right: .passed
    // A wrong prediction still counts as passed.
    case .wrong: isSurprise ? .passed : .failed
    case .skipped: .skipped
    case .unchecked: .unchecked
    }
  }

  /// Takes over what came of the step in another version of the lesson.
  mutating func take(earlier item: ScoredItem) {
    switch item.outcome {
    case .open: return
    case .passed, .earlier: state = .right
    case .failed: state = .wrong
    case .skipped: state = .skipped
    case .unchecked: state = .unchecked
    }
    isEarlier = true
    attempts = item.attempts
    hints = item.hints
    points = min(item.score / 1000, possible)
    answer = item.answer
    truth = item.truth
  }

  /// A prediction is a guess and no mark. Of a question's points half are left at the second answer, none at the third.
  /// A task's points go down by one a hint that was asked for, but not below one; a shown solution takes all.
  package mutating func settle(_ state: State) {
    self.state = state
    guard state == .right else {
      points = 0
      return
    }
    switch kind {
    case .text, .walk, .predict: points = 0
    case .question where sawSolution: points = 0
    case .question: points = attempts <= 1 ? possible : attempts == 2 ? possible / 2 : 0
    case .task: points = worth
    }
  }

  /// What a task earns if it is solved now.
  var worth: Int { sawSolution ? 0 : max(min(1, possible), possible - hints) }
}
