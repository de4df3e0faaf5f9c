import Console
import Timeline

/// Advises a learner who is waiting for something that simulated time is stopped between commands.
package struct StoppedClock: Sendable {
  private var lastLine: String = ""
  /// The world's event count after the previous line.
  private var eventCount: Int?
  /// The cached result of the last `Outlook`, which is expensive, with the position that it applies
  /// to. `seconds` is nil if waiting does not solve the task.
  private var cachedWait: (branch: Int, position: TimelinePosition, seconds: Int?)?

  package init() {}

  /// True if waiting has already been found to solve the task in this state.
  package func hasOffer(in console: Console) -> Bool {
    isCached(console) && cachedWait?.seconds != nil
  }

  private func isCached(_ console: Console) -> Bool {
    cachedWait?.branch == console.timeline.branchIndex
      && cachedWait?.position == console.timeline.position
  }

  /// The suggestion to let time pass; nil if waiting does not solve the task.
  ///
  /// - Parameter wait: computes the seconds that the task needs.
  package mutating func offer(in console: Console, wait: () -> Int?) -> Message? {
    guard !console.isRewound else { return nil }
    if !isCached(console) {
      cachedWait = (console.timeline.branchIndex, console.timeline.position, wait())
    }
    guard let seconds = cachedWait?.seconds else { return nil }
    return Message(
      "This task only needs time now, but simulated time is stopped between commands. Type \(unbroken: "sleep \(seconds)") to let it pass.",
      "现在只需等待即可完成任务，但模拟时间在命令之间是静止的。输入 \(unbroken: "sleep \(seconds)") 让时间前进。")
  }

  /// The advice after a read-only or repeated command that left the task unsolved; nil if there is
  /// none.
  ///
  /// - Parameter offers: false to skip the expensive check whether waiting solves the task.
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
