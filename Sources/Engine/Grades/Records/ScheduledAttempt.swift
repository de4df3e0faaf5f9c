import Assignments
import Messages
import Scoring
import Tree

/// The replayed result of one attempt, compared with the student's *window*: the opening time,
/// deadline and time limit after any accommodation. `GradeRecord` makes one for each attempt. The
/// history's `milestones` record each change of the score, and `isHosted` means that a class server
/// recorded the work.
package struct ScheduledAttempt: Sendable {
  /// The replay's result, with the flags that the window adds.
  package private(set) var grade: Grade
  /// True if the result was earned after the deadline.
  package private(set) var isLate: Bool = false
  private let deadline: Deadline?
  /// The last input that counts toward lateness.
  private var lastInput: Int

  /// - Parameter deadline: nil if the work cannot be late.
  init(_ replayed: Grade, _ window: StudentWindow?, deadline: Deadline?, isHosted: Bool) {
    grade = replayed
    self.deadline = deadline
    lastInput = replayed.history.lastScoringInput
    guard replayed.status != .unreadable, !replayed.isPending else { return }
    if let window, !grade.has(.wrongSetup) { checkTimeLimit(window) }
    guard !replayed.history.dates.isEmpty else { return }
    // Only files are checked, because a class server enforced the opening time that applied then.
    if let opens = window?.schedule.opens, !isHosted, start < opens.unixSeconds {
      grade.add(
        .early, "early: started at \(opens.format(start)), but it opens \(opens.text)",
        "提前开始：开始时间是 \(opens.format(start))，开放时间是 \(opens.text)")
    }
    checkDeadline()
  }

  package var start: Int64 { grade.history.clock.start }
  /// When the result was earned, in Unix seconds.
  var finish: Int64 { grade.history.date(ofInput: lastInput) }
  var lateDays: Int { isLate ? GradeRecord.days(in: finish - (deadline?.unixSeconds ?? 0)) : 0 }
  var beganLate: Bool { start > deadline?.unixSeconds ?? .max }

  /// The result without a penalty. A resumed exam keeps at least what it was submitted with.
  package var points: Points {
    var points: Points = grade.points
    guard grade.history.isExam else { return points }
    points.score = grade.history.milestones.map(\.score).reduce(points.score, max)
    return points
  }

  var pointsAtDeadline: Points { grade.atDeadline ?? points }

  /// The best score at any moment, after the penalty for that moment, so continuing never costs
  /// points.
  ///
  /// - Parameter penalty: the percentage to deduct for each started day after the deadline.
  /// - Returns: the points, and the percentage that was deducted. A deduction of 100 means that the
  ///   score at the deadline counts. Penalized points are scaled by 100, with their maximum.
  func points(penalty: Int) -> (points: Points, deduction: Int) {
    guard isLate, let deadline else { return (points, 0) }
    var best: (points: Points, deduction: Int) = (pointsAtDeadline, 100)
    let last = AttemptHistory.Milestone(inputs: lastInput, score: grade.points.score)
    for milestone in grade.history.milestones + [last] {
      let delay: Int64 = grade.history.date(ofInput: milestone.inputs) - deadline.unixSeconds
      let deduction: Int = min(100, penalty * GradeRecord.days(in: delay))
      let reduced = Points(
        score: milestone.score * (100 - deduction), maximum: points.maximum * 100)
      if reduced.exceeds(best.points) { best = (reduced, deduction) }
    }
    return best
  }

  /// - Parameter best: the best score of any attempt at the deadline.
  func lateFlag(best: Points?) -> GradeFlag? {
    guard isLate, let deadline else { return nil }
    let time: String = deadline.format(finish)
    let event: Text =
      lastInput == 0
      ? Text("started at", "开始时间是") : Text("input \(lastInput) is from", "第 \(lastInput) 条输入的时间是")
    let score: Text =
      best.map { Text("; \($0.text) at the deadline", "；截止时得分 \($0.text)") } ?? .none
    return GradeFlag(
      .late,
      Text(
        "late: \(event.english) \(time), due \(deadline.text)\(score.english)",
        "迟交：\(event.chinese) \(time)，截止时间是 \(deadline.text)\(score.chinese)"))
  }

  private mutating func checkDeadline() {
    let history: AttemptHistory = grade.history
    let onTime: Int = history.inputs(until: deadline)
    if onTime < history.dates.count, !grade.items.isEmpty {
      let score: Int = history.score(afterInputs: onTime, final: points.score)
      grade.atDeadline = Points(score: score, maximum: points.maximum)
      // Commands after an exam's deadline count only if they raised the score.
      if history.isExam, onTime < lastInput, score >= points.score {
        lastInput = min(onTime, history.checkpointInput)
      }
    }
    grade.finished = Timestamp(seconds: finish).text
    isLate = finish > deadline?.unixSeconds ?? .max
  }

  /// A shorter limit is valid, because the teacher may have raised it after this exam ended.
  private mutating func checkTimeLimit(_ window: StudentWindow) {
    let found: Int = grade.minutes ?? 0
    guard grade.kind == .exam, let allowed = window.minutes(of: grade.history.clock),
      found < 1 || found > allowed
    else { return }
    let learner: String = Value.string(grade.learner).json(escapingHTML: false)
    let entry: String = "accommodations: [{learner: \(learner), minutes: \(found)}]"
    let advice: Text =
      found > allowed
      ? Text("; to grant it, add to the assignment: \(entry)", "；如需批准，请在作业文件中加入 \(entry)") : .none
    grade.add(
      .wrongSetup, "a time limit of \(found) minutes instead of \(allowed)" + advice.english,
      "时限是 \(found) 分钟，而不是 \(allowed) 分钟" + advice.chinese)
  }
}
