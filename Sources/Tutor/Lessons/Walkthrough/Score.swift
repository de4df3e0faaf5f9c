import LessonContent
import Scoring

/// The result of one step.
package struct StepResult: Hashable, Sendable {
  package enum State: String, Sendable, CaseIterable {
    /// Not finished.
    case open
    /// Read, watched, answered correctly or solved.
    case right
    case wrong
    /// The learner gave up and was shown the answer.
    case skipped
    /// Its check could not run.
    case unchecked
  }

  package let id: String
  package let kind: Step.Kind
  /// The step's maximum, in whole points.
  package let possible: Int
  package var state = State.open
  package var attempts = 0
  /// The hints that were charged for.
  package var hints = 0
  /// The IDs of the hints that have been shown, whether requested or automatic.
  var seenHints: [String] = []
  package var sawSolution = false
  /// True when the hints ran out and the solution was shown, at the cost of a hint.
  var sawSolutionAsHint: Bool = false
  package var answer: String?
  /// The correct answer.
  package var truth: String?
  /// For an `unchecked` step, the unsimulated feature that its check needed.
  var reason: String?
  package var points = 0
  /// True if the step was completed in another version of the lesson.
  package var isEarlier = false

  /// The number of predictions at a walk's pauses.
  let pausePredictions: Int
  /// Whether the learner's first prediction was correct, by the index of the pause.
  package internal(set) var guesses: [Int: Bool] = [:]

  package init(_ step: Step) {
    pausePredictions = step.walkPauses.count { $0.prediction != nil }
    id = step.id
    kind = step.kind
    possible = step.points
  }

  /// True when the learner's prediction was wrong.
  package var isWrongPrediction: Bool { kind == .predict && state == .wrong }
}

/// The results of a lesson so far.
package struct Score: Hashable, Sendable {
  package var steps: [StepResult]

  /// An empty score, for sessions that have no steps.
  package init() { steps = [] }

  package init(_ lesson: Lesson) { steps = lesson.steps.map(StepResult.init) }

  package var points: Int { steps.reduce(0) { $0 + $1.points } }
  package var possible: Int { steps.reduce(0) { $0 + $1.possible } }
}

extension StepResult {
  /// The result in the form that transcripts and reports use, which counts thousandths of a point.
  var item: ScoredItem {
    var item = ScoredItem(id: id, kind: kind.rawValue, outcome: outcome, maximum: possible * 1000)
    item.attempts = attempts
    item.hints = hints
    item.score = isEarlier ? 0 : points * 1000
    item.answer = answer
    if state == .unchecked { item.reason = reason }
    // The learner can read the transcript, so it must not contain an open question's answer.
    if state != .open { item.truth = truth }
    return item
  }

  private var outcome: ScoredItem.Outcome {
    if isEarlier { return .earlier }
    return switch state {
    case .open: .open
    case .right: .passed
    // A prediction earns no points, so making one completes the step and is recorded as passed,
    // even if it was wrong. Reports find wrong predictions by replaying the transcript.
    case .wrong: isWrongPrediction ? .passed : .failed
    case .skipped: .skipped
    case .unchecked: .unchecked
    }
  }

  /// Copies the step's result from another version of the lesson. A wrong prediction was recorded
  /// as passed, so it becomes `right`, which changes no points.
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

  /// Finishes the step and computes its points.
  ///
  /// A prediction earns none. A question earns its full points at the first try, half at the
  /// second, and none at the third. For a task, see `worth`.
  package mutating func settle(_ state: State) {
    self.state = state
    guard state == .right else {
      points = 0
      return
    }
    switch kind {
    case .text, .walk, .predict: points = 0
    case .question where sawSolution: points = 0
    case .question where attempts <= 1: points = possible
    case .question: points = attempts == 2 ? possible / 2 : 0
    case .task: points = worth
    }
  }

  /// The points that a task earns if it is solved now. Each charged hint costs one point, down to a
  /// minimum of one. Viewing the solution forfeits all of them.
  var worth: Int { sawSolution ? 0 : max(min(1, possible), possible - hints) }
}
