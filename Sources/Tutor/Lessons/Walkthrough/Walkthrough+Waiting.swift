import Console
import Judging
import LessonContent
import Scoring
import Snapshots

/// Tasks that only need simulated time to pass. The tutor suggests `sleep`, but never advances the
/// world itself.
extension Walkthrough {
  /// The seconds after which the task would be solved; nil if waiting does not help, or if the
  /// learner has not done anything yet.
  private var neededWait: Int? {
    guard console.snapshot.hasMoved(since: consoleAtStepStart.snapshot), let task = currentTask,
      task.script == nil, guards.violations.isEmpty
    else {
      return nil
    }
    return Outlook(judged).seconds(until: task.checks)
  }

  /// The offer to let time pass, if that solves the task.
  mutating func offerToWait() -> Message? {
    var clock: StoppedClock = stoppedClock
    defer { stoppedClock = clock }
    return clock.offer(in: console) { neededWait }
  }

  mutating func mentionStoppedClock(after line: String) {
    guard !isHeadless, isAtShell else { return }
    var clock: StoppedClock = stoppedClock
    let offersToWait: Bool = shortcuts?.omitsOutlook != true
    let advice: Message? = clock.advice(after: line, in: console, offers: offersToWait) {
      neededWait
    }
    stoppedClock = clock
    if let advice { say(.hint, advice) }
  }
}
