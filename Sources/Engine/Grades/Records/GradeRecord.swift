import Assignments
import Messages
import Scoring

/// One student's grade in one assignment. Every page, report and export shows this record.
///
/// The initializer computes everything, as a pure function of the assignment, the replayed attempts
/// and the time. It applies the student's window, the learning platform's dates, the late policy,
/// full credit for faulty items and the teacher's decision. No other code chooses an attempt or a
/// grade.
///
/// The extensions cover the number of attempts, work that can continue, decisions, uploads, and the
/// sentences and rows of reports.
package struct GradeRecord: Sendable {
  package enum State: String, Codable, Sendable {
    case notStarted = "not-started"
    case inProgress = "in-progress"
    /// An attempt has not been replayed yet.
    case grading
    /// The teacher has to decide.
    case held
    case missing, final, excused
  }

  /// A student's attempts, and the teacher's decision about them.
  package struct Work: Sendable {
    package let learner: String
    /// The submitted files, then the attempts on a class server, each oldest first.
    package var attempts: [Grade]
    /// The number of attempts that were handed in as files.
    package var fileCount: Int
    /// True if the student works on a class server, so that the latest attempt may still continue.
    package let isHosted: Bool
    package var decision: Decision?
    /// The ID under which the teacher can decide about this grade; nil if there is none.
    package var decisionID: String?
    /// Flags that are accepted in addition to the decision's.
    package var accepted: [String] = []
    package var upload: Upload?
    /// The indices of the attempts that `upload` is about.
    package var uploaded: Set<Int> = []
    /// True if a file is graded without the student's other work, as on Gradescope.
    package var isGradedAlone: Bool = false
    /// Who handed in the files, if someone else's files have the same ID.
    package var sharingSender: String?
    /// False for files that count for nobody in the class.
    package var hasStudent: Bool = true
    /// How the teacher can correct whose work this is.
    package var advice: Text?
    /// The ID of an assignment that no longer exists, under which the student did the same work.
    package var formerAssignment: String?

    package init(learner: String, attempts: [Grade], isHosted: Bool, decision: Decision?) {
      self.learner = learner
      self.attempts = attempts
      fileCount = isHosted ? 0 : attempts.count
      self.isHosted = isHosted
      self.decision = decision
    }
  }

  package private(set) var work: Work
  package let attempts: [ScheduledAttempt]
  package private(set) var state: State = .missing
  /// The index of the attempt that counts.
  package private(set) var counted: Int?
  /// The flags that hold the grade until the teacher decides.
  package private(set) var holds: [GradeFlag] = []
  /// The decision, unless the work or the deadline has changed since.
  private(set) var decision: Decision?
  /// The indices of the attempts that can affect the grade now.
  private(set) var candidates: [Int] = []
  private(set) var continuation: Continuation?
  /// The flags that come from comparing the attempts with each other and with the decision.
  private(set) var findings: [GradeFlag] = []
  let assignment: AssignmentFile?
  let window: StudentWindow?
  /// The number of each attempt, which distinguishes regular attempts from granted ones.
  let attemptNumbers: [Int]
  let now: Int64

  /// - Parameters:
  ///   - assignment: with the student's accommodations; nil for work that was not assigned.
  ///   - now: Unix time in seconds.
  package init(_ assignment: AssignmentFile?, _ work: Work, now: Int64) {
    let window: StudentWindow? = assignment?.window(for: work.learner)
    self.assignment = assignment
    self.work = work
    self.now = now
    self.window = window
    let extended: Set<Int> = work.upload?.isWithinExtension == true ? work.uploaded : []
    attempts = work.attempts.enumerated().map { index, attempt in
      ScheduledAttempt(
        attempt.givingFullCredit(for: assignment?.fullCredit ?? []), window,
        deadline: extended.contains(index) ? nil : window?.schedule.deadline,
        isHosted: index >= work.fileCount)
    }
    // The order matters: each property below is computed from those above it.
    attemptNumbers = work.attemptNumbers(at: assignment)
    self.work.decision = closestDecision
    candidates = candidateAttempts
    let contradiction: GradeFlag? = self.work.decision?.problem.map {
      GradeFlag(.outdatedDecision, $0)
    }
    let outdated: GradeFlag? = contradiction ?? outdatedDecision
    decision = outdated == nil ? self.work.decision : nil
    counted = bestAttempt
    continuation = possibleContinuation
    let late: GradeFlag? = attempt?.lateFlag(best: atDeadline)
    let comparisons: [GradeFlag?] = [betterAttempt, surplusAttempts, copiedAttempt, formerWork]
    findings = uploadFlags + ([outdated, late] + comparisons).compactMap(\.self)
    holds = (findings + (attempt?.grade.flags ?? [])).filter { isHolding($0.code) }
    state = currentState
  }

  package var attempt: ScheduledAttempt? { counted.map { attempts[$0] } }

  /// True if the student only opened the work. That is not graded as zero, because they may have
  /// submitted the wrong file.
  var hasNoInput: Bool { attempt?.grade.isWithoutInput == true }

  /// The grade; nil unless it is final.
  package var points: Points? {
    guard state == .final else { return nil }
    return decision?.percent.map { Points(score: $0, maximum: 100_000) } ?? earned
  }

  /// True if the grade is a percentage that the teacher gave.
  package var isDecided: Bool { state == .final && decision?.percent != nil }

  /// What the attempt that counts earns so far, after any late penalty.
  package var earned: Points? { attempt.flatMap { $0.points.maximum > 0 ? value(of: $0) : nil } }

  /// The best score of any attempt at the deadline, if the one that counts continued past it.
  package var atDeadline: Points? {
    attempt?.grade.atDeadline.map { own in
      attempts.filter(\.isValid).map(\.pointsAtDeadline).reduce(own) { $1.exceeds($0) ? $1 : $0 }
    }
  }

  /// Percent off for each late day; nil if the teacher has to decide about late work.
  var penalty: Int? { accepts(.late) ? 0 : assignment?.latePenalty }

  func accepts(_ code: GradeFlag.Code) -> Bool {
    code.isAcceptable && (work.accepted + (decision?.accepted ?? [])).contains(code.rawValue)
  }

  /// An attempt's points after the late penalty.
  private func value(of attempt: ScheduledAttempt) -> Points {
    attempt.points(penalty: penalty ?? 0).points
  }

  private var currentState: State {
    if decision?.isExcused == true { return .excused }
    // A percentage without a basis overrides unfinished work, unless the student has an extension
    // or an extra attempt, which may have been granted after the decision.
    let isUnconditional: Bool =
      decision?.percent != nil && decision?.basis == nil
      && window?.scheduledDeadline == assignment?.schedule.deadline
      && window?.attempts == assignment?.attempts
    if continuation != nil, !accepts(.inProgress), !isUnconditional { return .inProgress }
    let isPending: Bool = candidates.contains { work.attempts[$0].isPending }
    if decision?.percent != nil { return .final }
    if isPending { return .grading }
    if !holds.isEmpty { return .held }
    if hasNoInput { return .missing }
    if let attempt { return attempt.grade.credit == nil ? .held : .final }
    return work.isHosted && now <= window?.schedule.deadline?.unixSeconds ?? .max
      ? .notStarted : .missing
  }

  private func isHolding(_ code: GradeFlag.Code) -> Bool {
    if code == .late { return penalty == nil }
    if code == .outdatedDecision, work.decision?.contradiction != nil { return true }
    return code.needsDecision && !accepts(code)
  }

  /// The index of the attempt with the highest grade among those that can count. The earliest wins
  /// a tie.
  private var bestAttempt: Int? {
    let hasPassed: Bool = attempts.contains { $0.grade.hasPassed == true }
    let ranks: [[Int]] = attempts.map { attempt in
      let grade: Grade = attempt.grade
      // Late work that is left unfinished must not cost a student their pass.
      let isLeftOut: Bool =
        penalty == nil && (attempt.beganLate || attempt.isLate && hasPassed && !grade.isCompleted)
      // The ranks are compared in order: eligibility, then the score, then the tiebreakers.
      let eligibility: [Bool] = [!grade.isSuperseded, grade.isCredited, !isLeftOut]
      let tiebreakers: [Bool] = [!attempt.isLate, grade.isCompleted]
      return eligibility.map { $0 ? 1 : 0 } + [value(of: attempt).percent ?? -1]
        + tiebreakers.map { $0 ? 1 : 0 }
    }
    return (candidates.isEmpty ? Array(attempts.indices) : candidates).max {
      ranks[$0].lexicographicallyPrecedes(ranks[$1])
    }
  }

  /// A flag if an attempt earns, or may earn, more than the grade. A late penalty settles such a
  /// case for regular attempts, but not for those that the teacher granted.
  private var betterAttempt: GradeFlag? {
    guard let earned, earned.score < earned.maximum, let counted else { return nil }
    for index in candidates.reversed() where !attempts[index].grade.isPending {
      let other: ScheduledAttempt = attempts[index]
      let isOtherAssignment: Bool = ![assignment?.id, ""].contains(other.grade.assignment)
      if assignment != nil, isOtherAssignment { continue }
      if other.isValid, penalty != nil, !isGranted(index) { continue }
      let isUnknown: Bool = other.points.maximum == 0 && !other.grade.isCredited
      // An attempt that could not be verified may be worth the score that it recorded.
      let claimed: Points =
        other.grade.recorded.flatMap { !other.isValid && $0.exceeds(other.points) ? $0 : nil }
        ?? other.points
      guard isUnknown || claimed.exceeds(earned), index != counted || other.isValid else {
        continue
      }
      return GradeFlag(.betterAttempt, describe(leftOut: index, points: isUnknown ? nil : claimed))
    }
    return nil
  }

  /// A flag if the student's only work is under an assignment ID that no longer exists.
  private var formerWork: GradeFlag? {
    guard attempts.isEmpty, let id = work.formerAssignment else { return nil }
    return GradeFlag(
      .wrongSetup,
      Text(
        "the same work was done for \(id), which no assignment has as its ID now; restore that ID to grade it",
        "同样的作答记录在作业 \(id) 名下，但现在没有作业使用该 ID；恢复该 ID 即可评分"))
  }
}

extension ScheduledAttempt {
  /// True if this is verified work on the assignment as it is now.
  var isValid: Bool { grade.isCredited && !grade.isSuperseded }
}
