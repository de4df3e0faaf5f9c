import Scoring

// Applies an assignment's full credit for faulty items (questions or tasks) to a replay's result.
// `isCredited` means that the score is verified and was not earned with `--solve`. The history's
// `milestones` record each change of the score, and its `checkpoint` is an exam's score at the
// deadline. Both are adjusted too, because late penalties are computed from them.
extension Grade {
  /// The result as if these items had been correct from the first input on.
  package func givingFullCredit(for ids: [String]) -> Grade {
    let credited: [Int] = items.indices.filter {
      ids.contains(items[$0].id) && items[$0].maximum > 0
    }
    guard !credited.isEmpty, isCredited, lines > 0 else { return self }
    var grade: Grade = self
    for index in credited {
      grade.items[index].score = items[index].maximum
      grade.items[index].outcome = .passed
    }
    /// Adds the points that the credited items lacked at a milestone. `scores` accumulates each
    /// item's score across calls.
    func adjusted(_ milestone: AttemptHistory.Milestone, _ scores: inout [String: Int])
      -> AttemptHistory.Milestone
    {
      scores.merge(milestone.changes) { $1 }
      let missing: Int = credited.reduce(0) {
        $0 + items[$1].maximum - scores[items[$1].id, default: 0]
      }
      return AttemptHistory.Milestone(inputs: milestone.inputs, score: milestone.score + missing)
    }
    var scores: [String: Int] = [:]
    grade.history.milestones = ([.init(inputs: 1, score: 0)] + history.milestones).map {
      adjusted($0, &scores)
    }
    scores = [:]
    grade.history.checkpoint = history.checkpoint.map { adjusted($0, &scores) }
    if !grade.items.contains(where: { $0.outcome == .unchecked && $0.maximum > 0 }) {
      grade.flags.removeAll { $0.code == .notChecked }
    }
    let names: [String] = credited.map { items[$0].id }
    grade.add(
      .fullCredit, "everyone gets full credit for " + names.joined(separator: ", "),
      "所有人的 \(names.joined(separator: "、")) 均按满分计")
    return grade
  }
}
