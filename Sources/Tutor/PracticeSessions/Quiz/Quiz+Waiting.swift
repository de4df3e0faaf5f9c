import Console
import Judging
import LessonContent
import Lessons
import Scoring
import Snapshots

/// Detects a task that will be solved once simulated time passes, such as after a back-off.
extension Quiz {
  /// The simulated seconds until the task's checks pass; nil if waiting does not solve it.
  var neededWait: Int? {
    guard case .task(let task) = question.content,
      stage.pending == nil, violations.isEmpty, console.snapshot.hasMoved(since: beginning.snapshot)
    else { return nil }
    return Outlook(task.judged(of: stage.console)).seconds(until: task.marks.flatMap(\.checks))
  }

  /// The offer to let time pass, if that solves the task.
  mutating func offerToWait() -> Message? {
    guard isTask else { return nil }
    var clock: StoppedClock = stoppedClock
    defer { stoppedClock = clock }
    return clock.offer(in: console) { neededWait }
  }

  mutating func mentionStoppedClock(after line: String) {
    guard !stage.isHeadless, isAtShell else { return }
    var clock: StoppedClock = stoppedClock
    let advice: Message? = clock.advice(after: line, in: stage.console) { neededWait }
    stoppedClock = clock
    if let advice { stage.say(.hint, advice) }
  }
}
