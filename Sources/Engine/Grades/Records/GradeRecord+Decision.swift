import Assignments
import Hashing
import Messages
import Scoring

/// Whether a decision still applies, and which ones would settle a grade.
extension GradeRecord {
  /// A decision that would make the grade final.
  package struct Option: Sendable {
    package let label: Text
    package var accepted: [String] = []
    /// In thousandths of a percent, like `result`.
    package var percent: Int?
    package let result: Int
  }

  /// The work and the deadline, as a decision stores them. This is part of the file format.
  package var basis: String {
    [
      Self.digest(of: work.attempts[...]), String(window?.scheduledDeadline?.unixSeconds ?? 0),
      window?.isClosedEarly == true ? "closed" : "open",
    ].joined(separator: "/")
  }

  private static func digest(of attempts: ArraySlice<Grade>) -> String {
    let extents: [String] = attempts.map(\.history).filter { $0.extent > 0 }
      .map { "\($0.clock.start) \($0.extent)" }
    return String(SHA256.hex(of: extents.joined(separator: "\n")).prefix(8))
  }

  /// True if the work is as the teacher saw it, apart from later attempts that earn no more.
  private func isCovered(by decision: Decision, seen digest: Substring?) -> Bool {
    let best = { (part: ArraySlice<ScheduledAttempt>) in
      part.compactMap(\.points.percent).max() ?? 0
    }
    for count in (0...attempts.count).reversed() {
      if count < attempts.count {
        let limit: Int = decision.percent ?? best(attempts[..<count])
        guard count > 0, !isGranted(count), best(attempts[count...]) <= limit else { return false }
      }
      if Self.digest(of: work.attempts[..<count])[...] == digest { return true }
    }
    return false
  }

  var outdatedDecision: GradeFlag? {
    guard let decision = work.decision, decision.affectsGrade, !decision.isExcused,
      !(work.accepted + (decision.basis == nil ? decision.accepted : [])).contains(
        GradeFlag.Code.outdatedDecision.rawValue),
      let change = change(since: decision)
    else { return nil }
    let summary: Text = decision.summary
    return GradeFlag(
      .outdatedDecision,
      Text(
        "your decision (\(summary.english)) needs confirming, because \(change.english)",
        "你的决定（\(summary.chinese)）需要重新确认，因为\(change.chinese)"))
  }

  private func change(since decision: Decision) -> Text? {
    guard let stored = decision.basis?.split(separator: "/") else {
      return mayPostdate(decision)
        ? Text(
          "the student earned more with an extension or a granted attempt", "该学生在延期或增加作答机会后得分更高")
        : nil
    }
    let current: [Substring] = basis.split(separator: "/")
    // A file that is graded alone is not all of the student's work.
    if work.isHosted, !isCovered(by: decision, seen: stored.first) {
      return Text("the work has changed since", "此后作答有变化")
    }
    let isReopened: Bool = stored.last == "closed" && current.last != "closed"
    return stored.dropFirst().first != current[1] || isReopened
      ? Text("the deadline has changed since", "此后截止时间有变化") : nil
  }

  /// For a decision without a basis: true if an exception let the student earn more than it gives.
  private func mayPostdate(_ decision: Decision) -> Bool {
    guard work.isHosted, decision.basis == nil, let percent = decision.percent, let assignment
    else { return false }
    let standard: Int64 = assignment.schedule.deadline?.unixSeconds ?? .max
    let isExtended: Bool = window?.scheduledDeadline?.unixSeconds ?? .max > standard
    return attempts.contains { attempt in
      let usedException: Bool =
        isExtended && attempt.grade.history.clock.lastInput > standard
        || attempt.grade.attemptNumber > assignment.attempts ?? .max
      return usedException && attempt.points.percent ?? 0 > percent
    }
  }

  /// Up to 0.7.0, a decision about missing work was stored under the learning platform's ID.
  ///
  /// - Parameter unmatched: the decisions whose ID means nobody in the class.
  package func doubt(from unmatched: [Decision]) -> GradeFlag? {
    guard work.decision?.affectsGrade != true, wasMissing,
      let decision = unmatched.first(where: mayPostdate)
    else { return nil }
    return GradeFlag(
      .outdatedDecision,
      Text(
        "your decision for the unknown ID \(decision.learner) (\(decision.summary.english)) may be about this student, who earned more after an extension",
        "你对未知学号 \(decision.learner) 的决定（\(decision.summary.chinese)）可能针对该学生，而该学生在延期后得分更高"))
  }

  /// True if all the work began after the class's deadline.
  private var wasMissing: Bool {
    attempts.allSatisfy { $0.start > assignment?.schedule.deadline?.unixSeconds ?? .max }
  }

  package var options: [Option] {
    var options: [Option] = []
    if decision == nil, let percent = work.decision?.percent {
      options.append(
        Option(label: Text("Keep my decision", "维持原决定"), percent: percent, result: percent))
    }
    if attempts.isEmpty || hasNoInput, work.decision?.percent != 0 {
      options.append(Option(label: Text("Record as missing", "记为未提交"), percent: 0, result: 0))
    }
    let asItStands: Option? = settled(Text("Accept the work", "接受作答"), accepting: [])
    let withLate: Option? = settled(Text("Accept the late work", "接受迟交"), accepting: [.late])
    if let withLate, withLate.result != asItStands?.result {
      options.append(withLate)
      options += [settled(Text("Keep the lower grade", "保留较低的成绩"), accepting: [])].compactMap(
        \.self)
    } else if let asItStands {
      options.append(asItStands)
    }
    if attempt?.isLate == true, let percent = atDeadline?.percent {
      options.append(
        Option(
          label: Text("Use the score at the deadline", "按截止时得分"), percent: percent, result: percent)
      )
    }
    return options.filter { $0.result != points?.percent }
  }

  /// The option that replaces the student's decision with accepted flags; nil if no flags are enough.
  private func settled(_ label: Text, accepting first: [GradeFlag.Code]) -> Option? {
    var trial: Work = work
    trial.decision = nil
    trial.accepted = first.map(\.rawValue)
    return settle(trial).map { Option(label: label, accepted: $0.accepted, result: $0.percent) }
  }

  /// Accepts flags until the grade is final; nil if that is not enough.
  func settle(_ start: Work) -> (accepted: [String], percent: Int)? {
    var trial: Work = start
    while true {
      let record = GradeRecord(assignment, trial, now: now)
      if let percent = record.points?.percent { return (trial.accepted, percent) }
      let codes: [GradeFlag.Code] =
        record.state == .inProgress ? [.inProgress] : record.holds.map(\.code)
      let next: GradeFlag.Code? = codes.first {
        $0.isAcceptable && !trial.accepted.contains($0.rawValue)
      }
      guard let next else { return nil }
      trial.accepted.append(next.rawValue)
    }
  }

  /// True if the student can still change the work.
  package var canContinue: Bool { continuation != nil }
}
