import Assignments
import Messages
import Scoring
import Tree

/// The part of a grade record that web pages and reports show. Its JSON form is `StudentGrade` in
/// `types/tutor.d.ts`.
package struct GradeSummary: Hashable, Codable, Sendable {
  let state: GradeRecord.State
  /// The final grade in thousandths of a percent; nil unless the state is `final`.
  let percent: Int?
  /// What the work has earned so far, in the same unit.
  let earned: Int?
  /// The number of the attempt that counts, from 1.
  let attempt: Int?
  let reason: String
  let comment: String
  /// True if a class server recorded the work. Reports leave it out.
  var isHosted: Bool = false
  /// See `GradeRecord.Work.hasStudent`. Reports leave it out.
  var hasStudent: Bool = true
  /// For the student: why the grade is not the sum of its items. Reports leave it out.
  var note: String?
  /// See `GradeRecord.suggestion`.
  package var suggestion: [String] = []

  package var tree: Value {
    [
      "state": .string(state.rawValue), "percent": percent?.pointsTree ?? .null,
      "earned": earned?.pointsTree ?? .null, "attempt": attempt.map { .int(Int64($0)) } ?? .null,
      "reason": .string(reason), "comment": .string(comment),
    ]
  }
}

extension GradeSummary {
  init?(_ tree: Value) {
    guard let state = tree["state"]?.string.flatMap(GradeRecord.State.init) else { return nil }
    self.init(
      state: state, percent: tree["percent"].flatMap(Int.init(points:)),
      earned: tree["earned"].flatMap(Int.init(points:)),
      attempt: tree["attempt"]?.int.map { Int($0) }, reason: tree["reason"]?.string ?? "",
      comment: tree["comment"]?.string ?? "")
  }
}

extension GradeRecord {
  package var comment: String { work.decision?.comment ?? "" }

  package func summary(in language: Language, forStudent: Bool = false) -> GradeSummary {
    // An exam's score so far would tell a student which tasks are solved.
    let isHidden: Bool = forStudent && state == .inProgress && assignment?.mode == .exam
    return GradeSummary(
      state: state, percent: points?.percent,
      earned: isHidden ? nil : (earnedByUpload ?? earned)?.percent,
      attempt: counted.map { $0 + 1 }, reason: (forStudent ? studentReason : reason)[language],
      comment: comment, isHosted: work.isHosted, hasStudent: work.hasStudent, note: note?[language])
  }

  /// Explains to the student why the grade is not the sum of its items; nil if there is no need.
  private var note: Text? {
    if let percent = earnedByUpload?.percent?.points, state == .held {
      return Text(
        "The upload and the transcript differ in how late they are. The grade is \(percent)%, by the time of the upload, until your instructor decides.",
        "上传时间与记录中的时间在是否迟交或迟交天数上不一致。任课教师决定之前，按上传时间计 \(percent)%。")
    }
    if state == .held, let attempt, attempt.isLate, penalty != nil {
      let text: Text = lateness(of: attempt)
      return Text("Provisional: \(text.english).", "暂定成绩：\(text.chinese)。")
    }
    return state == .excused || state == .final && isAdjusted ? studentReason : nil
  }

  /// The student's rows in a report: one for each submitted file, and one for all work on a class
  /// server. Each row has the result of its attempt and the summary of this record.
  ///
  /// - Parameter absence: the row for a student without an attempt.
  package func rows(in language: Language, absence: Grade = Grade("")) -> [Grade] {
    var summary: GradeSummary = summary(in: language)
    summary.suggestion = suggestion(in: language)
    // The index of each row's attempt. Nil is the row of a student without any.
    var shown: [Int?] = Array(0..<work.fileCount)
    if attempts.isEmpty || attempts.count > work.fileCount {
      let isHostedCounted: Bool = counted ?? .max >= work.fileCount
      shown.append(isHostedCounted ? counted : attempts.count - 1)
    }
    return shown.map { index in
      var row: Grade = index.map { attempts[$0].grade } ?? absence
      row.title = row.assignment == assignment?.id ? assignment?.title?[language] ?? "" : ""
      if let index, let counted, index != counted {
        describeOtherAttempt(index, counted: counted, in: &row)
      } else {
        describeCountedAttempt(in: &row)
      }
      row.summary = summary
      row.translate(to: language)
      return row
    }
  }

  private func describeCountedAttempt(in row: inout Grade) {
    row.atDeadline = atDeadline
    for flag in findings { row.add(flag) }
    describeDecision(in: &row)
    describeAttempts(in: &row)
    if canContinue, row.status == .verified { describeProgress(in: &row) }
  }

  private func describeOtherAttempt(_ index: Int, counted: Int, in row: inout Grade) {
    row.isCounted = false
    if let late = attempts[index].lateFlag(best: row.atDeadline) { row.add(late) }
    for flag in findings where flag.code == .duplicate && !row.has(.duplicate) { row.add(flag) }
    describeDecision(in: &row)
    let file: String = attempts[counted].grade.file
    row.add(
      .attempt, "attempt \(index + 1) of \(attempts.count); the grade is from \(file)",
      "共作答 \(attempts.count) 次，这是第 \(index + 1) 次；成绩取自 \(file)")
  }

  private func describeDecision(in row: inout Grade) {
    guard let decision, decision.affectsGrade else { return }
    row.decidedPercent = decision.percent
    row.add(
      .decision, "your decision for \(row.learner): \(decision.summary.english)",
      "你对 \(row.learner) 的决定：\(decision.summary.chinese)")
  }

  private func describeAttempts(in row: inout Grade) {
    guard attempts.count > 1, let attempt, let counted else { return }
    let isBest: Bool = !attempts.contains { $0.points.exceeds(attempt.points) }
    row.add(
      .attempt,
      "attempt \(counted + 1) of \(attempts.count)"
        + (isBest ? ", the best one" : "; a higher score does not count"),
      "共作答 \(attempts.count) 次，"
        + (isBest ? "取成绩最好的第 \(counted + 1) 次" : "取第 \(counted + 1) 次；更高的得分未计入"))
    // If another attempt's replay was cut off, it may be the best, so report no score yet.
    guard holds.contains(where: { $0.code == .betterAttempt }), !isDecided,
      let other = work.attempts.first(where: \.isUngraded),
      let advice = other.flags.first(where: { $0.code == .notGraded })
    else { return }
    row.leaveUngraded(other.file + ": " + (other.problem ?? ""), retry: advice)
  }

  private func describeProgress(in row: inout Grade) {
    let score: String = row.points.text
    let isLatest: Bool = counted == attempts.count - 1
    let label: Text =
      isLatest ? Text("in progress", "进行中") : Text("another attempt is in progress", "正在重新作答")
    row.add(
      .inProgress, "\(label.english): \(score) so far; \(outlook.english)",
      "\(label.chinese)：目前得分 \(score)；\(outlook.chinese)")
    guard isLatest, case .attempt? = continuation else { return }
    row.outline?.stoppedAt = nil
    guard row.kind == .exam else { return }
    // The replay ended the exam to find its score so far.
    row.isCompleted = false
    row.flags.removeAll { $0.code == .unfinished }
    row.add(.unfinished, "not submitted yet", "尚未交卷")
    for index in row.items.indices where row.items[index].outcome != .passed {
      row.items[index].outcome = .open
    }
  }
}

extension Grade {
  /// The row of a second file that holds this row's attempt.
  package func copy(for other: Grade, in language: Language) -> Grade {
    var row: Grade = self
    row.file = other.file
    row.page = other.page
    row.isCounted = false
    row.add(.attempt, "the same attempt as \(file)", "与 \(file) 是同一次作答")
    row.translate(to: language)
    return row
  }
}
