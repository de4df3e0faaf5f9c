import Console
import Timeline

/// Tells a learner who is waiting for something that model time is stopped.
package struct StoppedClock: Sendable {
  private var lastLine: String = ""
  private var eventCount: Int?
  /// The last result of an `Outlook`, which is costly, with its point in time.
  private var known: (branch: Int, place: TimelinePosition, seconds: Int?)?

  package init() {}

  /// True if waiting has already been found to solve the task in this state.
  package func hasOffer(in console: Console) -> Bool { isKnown(console) && known?.seconds != nil }

  private func isKnown(_ console: Console) -> Bool {
    known?.branch == console.timeline.current && known?.place == console.timeline.place
  }

  /// The offer to let time pass; nil if waiting does not solve the task.
  ///
  /// - Parameter wait: finds the seconds that the task needs.
  package mutating func offer(in console: Console, wait: () -> Int?) -> Message? {
    guard !console.isRewound else { return nil }
    if !isKnown(console) { known = (console.timeline.current, console.timeline.place, wait()) }
    guard let seconds = known?.seconds else { return nil }
    return Message(
      "This task only needs time now, but simulated time is stopped between commands. Type \(unbroken: "sleep \(seconds)") to let it pass.",
      "现在只需等待即可完成任务，但模拟时间在命令之间是静止的。输入 \(unbroken: "sleep \(seconds)") 让时间前进。")
  }

  /// What to say after a read-only or repeated command that left the task unsolved.
  package mutating func advice(
    after line: String, in console: Console, offers: Bool = true, wait: () -> Int?
  ) -> Message? {
    let isReadOnly: Bool = eventCount == console.eventCount
    let isRepeated: Bool = line == lastLine
    lastLine = line
    eventCount = console.eventCount
    guard isReadOnly || isRepeated else { return nil }
    if offers, let text = offer(in: console, wait: wait) { return text }
    guard isReadOnly, isRepeated, console.exit == 0 else { return nil }
    return Message(
      "(Nothing changes between commands, because simulated time is stopped. Type `sleep SECONDS` to let it pass, or `done` to see what's missing.)",
      "（模拟时间在命令之间是静止的，所以没有变化。输入 `sleep 秒数` 让时间前进，或输入 `done` 查看还缺什么。）")
  }
}
