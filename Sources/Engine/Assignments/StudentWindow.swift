import Scoring

/// The schedule, time limit and number of attempts that apply to one student.
///
/// Extra minutes and days add up. Of two deadlines, the later one applies. Closing the assignment
/// by hand or archiving it caps the result.
package struct StudentWindow: Sendable {
  package let schedule: Schedule
  /// The deadline that would apply if the teacher had not closed or archived the assignment.
  package let scheduledDeadline: Deadline?
  /// True if the deadline is the moment at which the teacher closed the assignment.
  package let isClosedEarly: Bool
  /// The number of attempts; nil for a lesson without a limit.
  package let attempts: Int?
  private let work: AssignmentFile.Work
  /// The highest time limit that an accommodation sets, before `extraMinutes`; 0 if none does.
  private let totalMinutes: Int
  private let extraMinutes: Int
  /// The periods for which the teacher has reopened an exam.
  private let resumptions: [(granted: Deadline, end: Deadline)]

  /// A later time that an accommodation gives, and when the teacher granted it.
  private typealias Extension = (granted: Deadline?, end: Deadline)

  /// - Parameter standing: the student's roster entry, with their permanent accommodations.
  init(_ file: AssignmentFile, _ accommodations: [Accommodation], standing: Enrollment.Student?) {
    work = file.work
    attempts = file.attempts.map { accommodations.compactMap(\.attempts).reduce($0, max) }
    totalMinutes = accommodations.compactMap(\.minutes).max() ?? 0
    var extra: Int = accommodations.compactMap(\.extraMinutes).reduce(0, +)
    var days: Int = 0
    if case .exam(_, let tasks, let minutes) = file.work {
      let limit: Int = minutes ?? tasks * PracticeDefaults.minutesPerTask
      let percent: Int = standing?.extraTime ?? 0
      extra += (limit * percent + 99) / 100
    } else {
      days = standing?.extraDays ?? 0
    }
    extraMinutes = extra
    resumptions = Self.resumptions(in: accommodations)
    // A time limit is in whole minutes, so a resumed exam can run for up to a minute longer.
    let resumed: [Extension] = resumptions.map { ($0.granted, $0.end.adding(minutes: 1)) }
    func extensions(_ field: (Accommodation) -> Deadline?) -> [Extension] {
      accommodations.compactMap { entry in
        field(entry).map { (entry.granted, $0.adding(minutes: extra)) }
      }
    }
    let dueExtensions: [Extension] = extensions(\.due) + resumed
    // A later due time also postpones the closing time, or the student could not use it.
    let closingExtensions: [Extension] = dueExtensions + extensions(\.closes)
    func shifted(_ time: Deadline) -> Deadline {
      time.adding(days: days, in: file.zone).adding(minutes: extra)
    }
    var adjusted: Schedule = file.schedule
    adjusted.due = adjusted.due.map { dueExtensions.map(\.end).reduce(shifted($0), max) }
    adjusted.closes = adjusted.closes.map { closingExtensions.map(\.end).reduce(shifted($0), max) }
    scheduledDeadline = adjusted.deadline
    // Only an extension that was granted after the teacher closed the assignment still applies.
    let closedByHand: Deadline? = file.closed.map { closed in
      closingExtensions.filter { ($0.granted ?? closed) > closed }.map(\.end).reduce(closed, max)
    }
    adjusted.closes = [adjusted.closes, closedByHand, file.archived].compactMap(\.self).min()
    isClosedEarly = adjusted.deadline.map { $0 == file.closed || $0 == file.archived } ?? false
    schedule = adjusted
  }

  /// The period of each `resume` entry, extended by the `extraMinutes` of that and later entries.
  private static func resumptions(in entries: [Accommodation]) -> [(
    granted: Deadline, end: Deadline
  )] {
    var laterMinutes: Int = 0
    return entries.reversed().compactMap { entry in
      laterMinutes += entry.extraMinutes ?? 0
      guard let minutes = entry.resume, let granted = entry.granted else { return nil }
      return (granted, granted.adding(minutes: minutes + laterMinutes))
    }
  }

  /// The time limit of a new attempt at an exam; nil for other work.
  ///
  /// - Parameter count: the number of tasks that were drawn, if it is known.
  package func minutes(forTasks count: Int? = nil) -> Int? {
    guard case .exam(_, let tasks, let minutes) = work else { return nil }
    return max(minutes ?? (count ?? tasks) * PracticeDefaults.minutesPerTask, totalMinutes)
      + extraMinutes
  }

  /// The time limit of an existing attempt, counted from its start. It includes any resumption.
  package func minutes(of attempt: AttemptClock) -> Int? {
    minutes(forTasks: attempt.tasks).map { limit in
      resumptions.filter { $0.granted.unixSeconds >= attempt.start }
        .map { Int(($0.end.unixSeconds - attempt.start + 59) / 60) }.reduce(limit, max)
    }
  }

  /// True if the teacher has reopened this attempt at an exam.
  package func isResumed(_ attempt: AttemptClock) -> Bool {
    resumptions.contains { $0.granted.unixSeconds >= attempt.start }
  }

  /// The Unix time at which an attempt's time limit expires: `.max` without a limit, and nil if the
  /// attempt is finished. This includes an extension that the transcript does not show yet, because
  /// only the next input records it.
  package func expiry(of attempt: AttemptClock) -> Int64? {
    let isResumed: Bool = resumptions.contains { $0.granted.unixSeconds >= attempt.lastInput }
    guard !attempt.isFinished || isResumed else { return nil }
    return attempt.minutes.map { attempt.start + Int64(max($0, minutes(of: attempt) ?? 0)) * 60 }
      ?? .max
  }

  /// The Unix time at which a class server stops accepting input for an attempt; nil if the attempt
  /// is finished.
  package func end(of attempt: AttemptClock) -> Int64? {
    expiry(of: attempt).map { min($0, schedule.closes.map { $0.unixSeconds + 1 } ?? .max) }
  }
}
