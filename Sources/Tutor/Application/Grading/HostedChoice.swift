import Lessons
import Platform
import Resources
import Transcripts

/// The attempt that counts for one student on a class server, and what the others add to its grade.
struct HostedChoice {
  typealias Attempt = (path: String, text: String, transcript: Transcript)

  let path: String
  let text: String
  /// The other attempts that began on time, if the chosen one continued past the deadline.
  private(set) var rivals: [Attempt] = []
  private var attempts: [Attempt] = []
  private var assignment: AssignmentFile?
  private var remark: GradeFlag?
  /// Why the grade can still change.
  private var progress: Text?
  private var isLatest: Bool = true
  /// An attempt whose replay was cut off, and which may be the best one.
  private var ungraded: Grade?

  /// A damaged file, which the grader reports.
  init(path: String, text: String) { (self.path, self.text) = (path, text) }

  /// - Parameter attempts: oldest first; not empty. `replayed` replaces recorded scores, by path.
  init(_ attempts: [Attempt], _ assignment: AssignmentFile?, replayed: [String: Int] = [:]) {
    (self.attempts, self.assignment) = (attempts, assignment)
    let scores: [Int] = attempts.map { replayed[$0.path] ?? $0.transcript.score }
    let index: Int = Self.best(of: attempts.map(\.transcript), scores, assignment)
    let chosen: Transcript = attempts[index].transcript
    let deadline: Int64 = assignment?.deadline(of: chosen) ?? .max
    (path, text) = (attempts[index].path, attempts[index].text)
    isLatest = index == attempts.count - 1
    if chosen.lastDate > deadline {
      rivals = attempts.filter { [path] in
        $0.path != path && $0.transcript.startDate <= deadline
      }
    }
    let latest: Transcript = attempts[attempts.count - 1].transcript
    // An attempt that began late cannot replace one that began on time.
    if isLatest || latest.startDate <= deadline || chosen.startDate > deadline {
      progress = Self.progress(of: latest, assignment)
    }
    guard attempts.count > 1 else { return }
    let isHighest: Bool = scores[index] == scores.max()
    let message: String =
      isHighest
      ? localized(
        "attempt \(index + 1) of \(attempts.count), the best one",
        "共作答 \(attempts.count) 次，取成绩最好的第 \(index + 1) 次")
      : localized(
        "attempt \(index + 1) of \(attempts.count); a higher score after the deadline does not count",
        "共作答 \(attempts.count) 次，取第 \(index + 1) 次；截止后的更高得分不计入")
    remark = GradeFlag(.attempt, message)
  }

  /// Chooses again if an exam was never submitted, because only a replay finds its score.
  func rescored(on pool: WorkerPool) throws -> HostedChoice {
    let unscored: [Attempt] = attempts.filter {
      $0.transcript.minutes != nil && !$0.transcript.isFinished
    }
    guard attempts.count > 1, !unscored.isEmpty else { return self }
    var scores: [String: Int] = [:]
    var ungraded: Grade?
    for (path, text, _) in unscored {
      try pool.submit(text, file: path) {
        scores[path] = $0.points.score
        if $0.isUngraded { ungraded = $0 }
      }
    }
    try pool.finish()
    var choice = HostedChoice(attempts, assignment, replayed: scores)
    choice.ungraded = ungraded
    return choice
  }

  /// The highest score among the attempts that began on time, and the earliest of equals.
  private static func best(
    of attempts: [Transcript], _ scores: [Int], _ assignment: AssignmentFile?
  ) -> Int {
    let hasPassed: Bool = attempts.contains {
      let points = Points($0.items)
      return $0.isFinished
        && assignment?.passMark.isReached(by: points.score, of: points.maximum) == true
    }
    let ranks: [(Int, Int, Int)] = zip(attempts, scores).map {
      let deadline: Int64 = assignment?.deadline(of: $0) ?? .max
      // Late work that is left unfinished must not cost a student their pass.
      let isLate: Bool = (hasPassed && !$0.isFinished ? $0.lastDate : $0.startDate) > deadline
      return (isLate ? 0 : 1, $1, $0.isFinished ? 1 : 0)
    }
    return ranks.indices.max { ranks[$0] < ranks[$1] } ?? 0
  }

  /// - Parameter others: the grades of `rivals`.
  func complete(_ grade: inout Grade, others: [Grade]) {
    if let other = ungraded ?? others.first(where: \.isUngraded), grade.status == .verified,
      let advice = other.remarks.first(where: { $0.code == .notGraded })
    {
      return grade.leaveUngraded(
        other.file + localized(": ", "：") + (other.problem ?? ""), retry: advice)
    }
    if let remark { grade.add(remark) }
    for other in others where other.isCredited {
      let score: Int = (other.atDeadline ?? other.points).score
      if score > grade.atDeadline?.score ?? .max { grade.setScoreAtDeadline(score) }
    }
    let points: Points = grade.points
    guard let progress, grade.status == .verified, isLatest || points.score < points.maximum else {
      return
    }
    let state: Text =
      isLatest ? Text("in progress", "进行中") : Text("another attempt is in progress", "正在重新作答")
    grade.add(
      .inProgress, "\(state.english): \(points.text) so far; \(progress.english)",
      "\(state.chinese)：目前得分 \(points.text)；\(progress.chinese)")
    guard isLatest else { return }
    grade.outline?.stoppedAt = nil
    guard grade.kind == "exam" else { return }
    // The replay ended the exam to find its score so far.
    grade.isCompleted = false
    grade.remarks.removeAll { $0.code == .unfinished }
    grade.add(.unfinished, "not submitted yet", "尚未交卷")
    for index in grade.items.indices where grade.items[index].outcome != .passed {
      grade.items[index].outcome = .open
    }
  }

  /// How long an attempt can continue; nil if it is over or overdue.
  private static func progress(of attempt: Transcript, _ assignment: AssignmentFile?) -> Text? {
    guard let start = attempt.start, !attempt.isFinished,
      attempt.lines.last?.record.isComplete != true
    else { return nil }
    if start.assignment.isEmpty { return Text("practice has no deadline", "练习没有截止时间") }
    let now: Int64 = SystemClock.unixTime
    if let minutes = attempt.minutes {
      let end: Int64 = assignment?.end(of: attempt) ?? attempt.startDate + Int64(minutes) * 60
      let left: Int64 = (end - now + 59) / 60
      return end > now ? Text("\(left) min left", "还剩 \(left) 分钟") : nil
    }
    guard let deadline = assignment?.schedule(for: start.learner).deadline else {
      return Text(
        "to grade it as it stands, close the assignment or fill in a gradebook with --accept in-progress",
        "如需按当前得分评分，请关闭作业，或在填写成绩册时加上 --accept in-progress")
    }
    return now > deadline.unixSeconds ? nil : Text("due \(deadline.text)", "截止时间是 \(deadline.text)")
  }
}

extension AssignmentFile {
  fileprivate func deadline(of transcript: Transcript) -> Int64? {
    schedule(for: transcript.start?.learner ?? "").deadline?.unixSeconds
  }
}

extension Transcript {
  /// As recorded.
  var score: Int { Points(items).score }
  var isFinished: Bool { lines.last?.record.isFinished ?? false }
  var lastDate: Int64 { lines.last.map(date) ?? startDate }
}
