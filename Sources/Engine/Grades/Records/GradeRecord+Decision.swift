import Assignments
import Hashing
import Messages
import Scoring

// Checks whether the teacher's decision about a student's grade still applies, and proposes
// decisions that would make the grade final. A `Decision` sets a percentage, excuses the work, or
// accepts (waives) flags such as `late`. Its *basis* records the work and the deadline that the
// teacher saw. `work.decision` is the stored decision, and `decision` is nil if that is outdated.
// `holds` are the flags that withhold the grade, and `window` is the student's own schedule.
extension GradeRecord {
  /// A decision that would make the grade final.
  package struct Option: Sendable {
    package let label: Text
    package var accepted: [String] = []
    /// The grade to set, in thousandths of a percent; nil to only accept flags.
    package var percent: Int?
    /// The resulting grade, in thousandths of a percent.
    package let result: Int
  }

  /// The current work and deadline in the form of `Decision.basis`: `DIGEST/DEADLINE/open` or
  /// `DIGEST/DEADLINE/closed`. This is part of the file format.
  package var basis: String {
    [
      digest(ofFirst: attempts.count), String(window?.scheduledDeadline?.unixSeconds ?? 0),
      window?.isClosedEarly == true ? "closed" : "open",
    ].joined(separator: "/")
  }

  private func digest(ofFirst count: Int) -> String {
    let extents: [String] = work.attempts.prefix(count).enumerated().compactMap { index, attempt in
      let extent: String = "\(attempt.history.clock.start) \(attempt.history.workDone)"
      // An intact file is other work than a damaged copy of it.
      if index < work.fileCount, attempt.status != .verified {
        return extent + " " + attempt.status.rawValue
      }
      return attempt.history.workDone > 0 ? extent : nil
    }
    let sender: [String] = [work.sharingSender].compactMap(\.self)
    return String(SHA256.hex(of: (extents + sender).joined(separator: "\n")).prefix(8))
  }

  /// The student's decision about the work as it is now, or else the one that fits it best.
  var closestDecision: Decision? {
    guard let stored = work.decision else { return nil }
    let current: String = basis
    let entries: [Decision] = stored.allEntries
    // Under an ID that several submitters typed, only a basis says whose work a decision is about.
    if work.sharingSender != nil {
      return Decision(merging: entries.filter { $0.basis == current })
    }
    if entries.contains(where: { $0.basis == current }) { return stored.about(current) }
    let fitting: Decision? = entries.last { $0.basis != nil && change(since: $0) == nil }
    return fitting?.basis.flatMap(stored.about) ?? stored
  }

  /// True if the work is unchanged since the decision, apart from later regular attempts that earn
  /// no more.
  ///
  /// - Parameter digest: the digest of the work in the decision's basis.
  private func isCovered(by decision: Decision, seen digest: Substring?) -> Bool {
    let best = { (part: ArraySlice<ScheduledAttempt>) in
      part.compactMap(\.points.percent).max() ?? 0
    }
    // Look for the leading attempts that the teacher saw, dropping one later attempt at a time.
    for count in (0...attempts.count).reversed() {
      if count < attempts.count {
        let limit: Int = decision.percent ?? best(attempts[..<count])
        guard count > 0, !isGranted(count), best(attempts[count...]) <= limit else { return false }
      }
      if self.digest(ofFirst: count)[...] == digest { return true }
    }
    return false
  }

  /// A flag if the decision no longer fits the work or the deadline and has not been confirmed.
  var outdatedDecision: GradeFlag? {
    guard let decision = work.decision, decision.affectsGrade, !decision.isExcused else {
      return nil
    }
    // Only a hand-written decision, which has no basis, can confirm itself.
    let accepted: [String] = work.accepted + (decision.basis == nil ? decision.accepted : [])
    guard !accepted.contains(GradeFlag.Code.outdatedDecision.rawValue),
      let change = change(since: decision)
    else { return nil }
    let summary: Text = decision.summary
    return GradeFlag(
      .outdatedDecision,
      Text(
        "your decision (\(summary.english)) needs confirming, because \(change.english)",
        "你的决定（\(summary.chinese)）需要重新确认，因为\(change.chinese)"))
  }

  /// Describes what has changed since the decision; nil if nothing has.
  private func change(since decision: Decision) -> Text? {
    // The teacher may have seen other files, and another deadline, than a file's own grader does.
    guard !work.isGradedAlone else { return nil }
    guard let stored = decision.basis?.split(separator: "/") else {
      return mayBeOutdated(decision)
        ? Text(
          "the student earned more with an extension or a granted attempt", "该学生在延期或增加作答机会后得分更高")
        : nil
    }
    let current: [Substring] = basis.split(separator: "/")
    if !isCovered(by: decision, seen: stored.first) {
      return Text("the work has changed since", "此后作答有变化")
    }
    let isReopened: Bool = stored.last == "closed" && current.last != "closed"
    return stored.dropFirst().first != current[1] || isReopened
      ? Text("the deadline has changed since", "此后截止时间有变化") : nil
  }

  /// True if a decision without a basis may be older than the work: with an extension or an extra
  /// attempt, the student earned more than the decision gives.
  private func mayBeOutdated(_ decision: Decision) -> Bool {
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

  /// A flag if a decision for an unknown ID may be about this student. Up to 0.7.0, a decision
  /// about missing work was stored under the learning platform's ID.
  ///
  /// - Parameter unmatched: the decisions whose ID matches no student in the class.
  package func doubt(from unmatched: [Decision]) -> GradeFlag? {
    guard work.decision?.affectsGrade != true, wasMissing,
      let decision = unmatched.first(where: mayBeOutdated)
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

  /// The decisions that the teacher's page offers. Each would change the grade or make it final.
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

  /// An option that replaces the student's decision with a list of accepted flags; nil if accepting
  /// flags cannot make the grade final.
  private func settled(_ label: Text, accepting first: [GradeFlag.Code]) -> Option? {
    var trial: Work = work
    trial.decision = nil
    trial.accepted = first.map(\.rawValue)
    return settle(trial).map { Option(label: label, accepted: $0.accepted, result: $0.percent) }
  }

  /// Accepts one flag at a time until the grade is final. Returns all accepted flags and the
  /// resulting grade, or nil if that is not enough.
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
