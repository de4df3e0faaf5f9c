import Assignments
import Scoring

// Decides which of a student's attempts can count yet, and whether the grade has to wait for more
// work. The initializer of `GradeRecord` calls this. `work.attempts` lists the files that were
// handed in, and then the attempts on a class server (*hosted*). `window` is the student's deadline
// and limits after any accommodation, while `assignment` has the class's. `counted` is the index of
// the attempt that determines the grade, and `earned` is its score.
extension GradeRecord {
  /// The work that a grade is waiting for.
  enum Continuation: Sendable {
    /// The latest attempt accepts input until this Unix time; `.max` if there is no limit.
    case attempt(end: Int64)
    /// The teacher granted an extra attempt that the student has not used.
    case grantedAttempt
  }

  /// True if the attempt is an extra one that an accommodation granted.
  func isGranted(_ index: Int) -> Bool {
    let number: Int = attemptNumbers[index]
    // A file beyond the student's own limit is not granted, but a duplicate.
    let isSurplus: Bool = index < work.fileCount && number > window?.attempts ?? .max
    return !isSurplus && number > assignment?.attempts ?? .max
  }

  /// The index of the latest attempt that is readable and not superseded; nil unless the work is on
  /// a class server.
  private var latest: Int? {
    guard work.isHosted else { return nil }
    return work.attempts.lastIndex { !$0.isSuperseded && $0.status != .unreadable }
  }

  /// The Unix time at which an attempt stops accepting input; nil if it is finished or its time is
  /// up.
  private func end(of index: Int) -> Int64? {
    let grade: Grade = work.attempts[index]
    let clock: AttemptClock = grade.history.clock
    var end: Int64? = window?.end(of: clock)
    if window == nil, !clock.isFinished {
      // A practice exam's clock stops while it is closed.
      let isPractice: Bool = grade.assignment.isEmpty
      end = clock.minutes.flatMap { isPractice ? nil : clock.start + Int64($0) * 60 } ?? .max
    }
    return end.flatMap { $0 > now ? $0 : nil }
  }

  /// True if the attempt exists or is still running only because of an accommodation: it is an
  /// extra attempt, a resumed exam, or an exam past the standard time limit. The grade waits for
  /// it.
  private func isException(_ index: Int) -> Bool {
    let clock: AttemptClock = work.attempts[index].history.clock
    guard let minutes = assignment?.standardWindow.minutes(forTasks: clock.tasks), index == latest,
      end(of: index) != nil
    else { return isGranted(index) }
    return isGranted(index) || window?.isResumed(clock) == true
      || now >= clock.start + Int64(minutes) * 60
  }

  /// The attempts that ended with a replayed result.
  private var finishedAttempts: [Int] {
    attempts.indices.filter {
      attempts[$0].isValid && !work.attempts[$0].isPending && end(of: $0) == nil
    }
  }

  /// The indexes of the attempts that can affect the grade now. This omits attempts without input,
  /// and retries that cannot improve the grade yet, so starting over never takes a grade away.
  var candidateAttempts: [Int] {
    let hasResult: Bool =
      work.decision?.percent != nil
      || work.attempts.contains { !$0.isWithoutInput && !$0.isSuperseded }
    let finished: [Int] = finishedAttempts
    let best: Int = finished.compactMap { attempts[$0].points.percent }.max() ?? 0
    let running: Int? = latest.flatMap { end(of: $0) == nil ? nil : $0 }
    return attempts.indices.filter { index in
      let grade: Grade = attempts[index].grade
      if grade.isWithoutInput, hasResult { return false }
      let isRetry: Bool = index > (finished.first ?? .max)
      guard isRetry, !isException(index) else { return true }
      // The score of a running exam can still fall.
      if grade.history.isExam, index == running { return false }
      return !grade.isPending || grade.points.percent ?? .max > best
    }
  }

  /// The work that can still change the grade; nil if there is none.
  var possibleContinuation: Continuation? {
    guard let latest else { return nil }
    let grade: Grade = work.attempts[latest]
    let canImprove: Bool = earned.map { $0.score < $0.maximum } ?? true
    // Opening the work does not reopen a decided grade.
    let isDecided: Bool = decision?.percent != nil && !candidates.contains(latest)
    let isRetry: Bool = latest > finishedAttempts.first ?? .max || isDecided
    // Wait for a running attempt if it is the first or was granted, but not for an ordinary retry.
    if let end = end(of: latest), grade.status == .verified {
      // An exam that counts is not final while it runs, because its score can still fall.
      let isUnsettled: Bool = grade.history.isExam && latest == counted
      let mustWait: Bool =
        if isException(latest) {
          canImprove || isUnsettled
        } else {
          !isRetry && (canRise || isUnsettled)
        }
      if mustWait { return .attempt(end: end) }
    }
    // Otherwise wait only for an extra attempt that was granted and can still be used.
    guard canImprove, let window, let limit = window.attempts, limit != assignment?.attempts,
      grade.attemptNumber < limit, window.schedule.phase(at: now) != .closed
    else { return nil }
    return .grantedAttempt
  }

  /// False if even a full score would not raise the grade after today's late penalty.
  private var canRise: Bool {
    let delay: Int64 = window?.schedule.deadline.map { now - $0.unixSeconds } ?? 0
    let highest: Int = 100 - (penalty ?? 0) * Self.days(in: delay)
    return highest * 1_000 > earned?.percent ?? 0
  }
}
