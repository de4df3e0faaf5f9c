import LessonContent
import Scoring

/// Resumes or replays work that began in another revision of the lesson, whose steps may have been
/// added, removed or reordered since.
///
/// `route.steps` lists the indices of the steps to take, in order. A visit is a temporary return to
/// an earlier step, and `keptScore` is the score that counts during one.
extension Walkthrough {
  /// The step that input belongs to; a visit to an earlier step does not change it.
  package var stepID: String? { lesson.steps[homeIndex].id }

  /// True once no scored step is open, or only the last page is left to read.
  package var isFinished: Bool {
    let steps: [StepResult] = keptScore.steps
    if isComplete { return true }
    let isEveryScoredStepDone: Bool =
      score.possible > 0
      && route.steps.allSatisfy { steps[$0].possible == 0 || steps[$0].state != .open }
    if isEveryScoredStepDone { return true }
    return homeIndex == route.steps.last
      && (lesson.steps[homeIndex].kind == .text || score.steps[homeIndex].state != .open)
  }

  /// The scored steps whose solution has been shown.
  package var viewedSolutions: [String] {
    score.steps.filter { $0.possible > 0 && ($0.sawSolution || $0.sawSolutionAsHint) }.map(\.id)
  }

  /// The index of the current step, ignoring any visit.
  private var homeIndex: Int { visit?.savedLesson.index ?? index }

  /// Takes the steps in a recorded order, leaving out those that the lesson no longer has.
  package mutating func follow(_ ids: [String]) {
    var seen: Set<Int> = []
    let indices = ids.compactMap(lesson.index(of:)).filter { seen.insert($0).inserted }
    guard let first = indices.first, indices != route.steps else { return }
    route.follow(indices)
    if first != index { restart(at: first) }
  }

  /// Keeps the results of another revision and continues with the steps that remain. New steps
  /// before the learner's position are taken only if they have points.
  package mutating func carry(over items: [ScoredItem]) {
    for item in items {
      if let stepIndex = lesson.index(of: item.id) { score.steps[stepIndex].carry(over: item) }
    }
    let lastDone = score.steps.lastIndex { $0.state != .open } ?? -1
    let remaining: [Int] = route.steps.filter {
      score.steps[$0].state == .open && ($0 > lastDone || score.steps[$0].possible > 0)
        || $0 == route.steps.last && lesson.steps[$0].kind == .text
    }
    route.carryOver(leaving: remaining)
    guard let first = route.steps.first else {
      index = lesson.steps.count - 1
      phase = .complete
      pendingSpans = []
      return sayComplete()
    }
    restart(at: first)
  }

  /// Skips ahead to the step that a recorded input belongs to.
  ///
  /// - Returns: false if that step is already over or no longer exists.
  package mutating func skipAhead(to id: String) -> Bool {
    if stepID == id { return true }
    guard let target = lesson.index(of: id), route.leads(from: homeIndex, to: target)
    else { return false }
    while isOnDetour || isVisiting { leaveDetourOrVisit() }
    confirmation = nil
    while index != target, phase != .complete {
      if case .paused = phase { endWalk() } else { skip() }
    }
    return true
  }

  private mutating func restart(at stepIndex: Int) {
    restoreConsole(to: lesson.console(at: stepIndex, like: console))
    pendingSpans = []
    pastPauses = []
    enter(stepIndex, afterLine: false)
    keepPause(printedFrom: 0)
  }
}

extension StepResult {
  /// Copies a result from another revision, and scales its points to this revision's maximum.
  fileprivate mutating func carry(over item: ScoredItem) {
    take(earlier: item)
    attempts = item.attempts
    hints = item.hints
    // An `earlier` outcome was imported without a replay, so it still earns no points.
    guard item.outcome != .open, item.outcome != .earlier else { return }
    isEarlier = false
    if item.maximum > 0 {
      points = min(item.score, item.maximum) * possible / item.maximum
    } else if possible > 0 {
      // The step was not scored when it was taken, so its points can still be earned.
      state = .open
      attempts = 0
      hints = 0
    }
    sawSolution = item.maximum > 0 && item.score == 0
  }
}
