import Scoring

/// When, for how long and how often one student can work on an assignment.
///
/// Extra time is added, and of two times the later one wins. Closing caps the result.
package struct StudentWindow: Sendable {
  package let schedule: Schedule
  /// The deadline that applies while the teacher has not closed the assignment.
  package let scheduledDeadline: Deadline?
  /// True if the deadline is the moment at which the teacher closed the assignment.
  package let isClosedEarly: Bool
  /// Nil for a lesson without a limit.
  package let attempts: Int?
  private let work: AssignmentFile.Work
  private let totalMinutes: Int
  private let extraMinutes: Int
  private let resumptions: [(granted: Deadline, end: Deadline)]

  init(_ file: AssignmentFile, _ granted: [Accommodation], standing: Enrollment.Student?) {
    work = file.work
    attempts = file.attempts.map { granted.compactMap(\.attempts).reduce($0, max) }
    totalMinutes = granted.compactMap(\.minutes).max() ?? 0
    var extra: Int = granted.compactMap(\.extraMinutes).reduce(0, +)
    var days: Int = 0
    if case .exam(_, let tasks, let minutes) = file.work {
      extra +=
        ((minutes ?? tasks * PracticeDefaults.minutesPerTask) * (standing?.extraTime ?? 0) + 99)
        / 100
    } else {
      days = standing?.extraDays ?? 0
    }
    extraMinutes = extra
    resumptions = Self.resumptions(in: granted)
    // A time limit is in whole minutes, so a resumed exam can run for up to a minute longer.
    let resumed: [(granted: Deadline?, end: Deadline)] = resumptions.map {
      ($0.granted, $0.end.adding(minutes: 1))
    }
    func extensions(_ field: (Accommodation) -> Deadline?) -> [(granted: Deadline?, end: Deadline)]
    {
      granted.compactMap { entry in field(entry).map { (entry.granted, $0.adding(minutes: extra)) }
      }
    }
    let dues: [(granted: Deadline?, end: Deadline)] = extensions(\.due) + resumed
    // A later deadline is of no use once the assignment has closed.
    let ends: [(granted: Deadline?, end: Deadline)] = dues + extensions(\.closes)
    let moved = { (time: Deadline) in time.adding(days: days, in: file.zone).adding(minutes: extra)
    }
    var own: Schedule = file.schedule
    own.due = own.due.map { dues.map(\.end).reduce(moved($0), max) }
    own.closes = own.closes.map { ends.map(\.end).reduce(moved($0), max) }
    scheduledDeadline = own.deadline
    let closing: Deadline? = file.closed.map { closed in
      ends.filter { $0.granted ?? closed > closed }.map(\.end).reduce(closed, max)
    }
    own.closes = [own.closes, closing, file.archived].compactMap(\.self).min()
    isClosedEarly = own.deadline.map { $0 == file.closed || $0 == file.archived } ?? false
    schedule = own
  }

  /// Extra minutes that follow a resumption in the file extend it.
  private static func resumptions(in entries: [Accommodation]) -> [(
    granted: Deadline, end: Deadline
  )] {
    var later: Int = 0
    return entries.reversed().compactMap { entry in
      later += entry.extraMinutes ?? 0
      guard let minutes = entry.resume, let granted = entry.granted else { return nil }
      return (granted, granted.adding(minutes: minutes + later))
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

  /// The time limit that an attempt is granted, counted from its start.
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

  /// When an attempt's own time runs out: `.max` without a limit, and nil if it is finished. This
  /// includes an extension that the transcript does not have yet, since only an input records it.
  package func expiry(of attempt: AttemptClock) -> Int64? {
    let isResumed: Bool = resumptions.contains { $0.granted.unixSeconds >= attempt.lastInput }
    guard !attempt.isFinished || isResumed else { return nil }
    return attempt.minutes.map { attempt.start + Int64(max($0, minutes(of: attempt) ?? 0)) * 60 }
      ?? .max
  }

  /// When a class server stops taking input for an attempt; nil if it is finished.
  package func end(of attempt: AttemptClock) -> Int64? {
    expiry(of: attempt).map { min($0, schedule.closes.map { $0.unixSeconds + 1 } ?? .max) }
  }
}
