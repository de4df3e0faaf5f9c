import Messages
import Resources
import Simulation
import Tree

/// A shell loop that polls for a condition, such as `until curl web; do sleep 1; done`, with the
/// counters that measure its work. The console ends a line whose loop exceeds the limit. Work is
/// counted in events and in program steps (effort), never in real time, so that it is deterministic.
package struct Poll: Sendable {
  /// The work after which a loop counts as a long wait, in events.
  fileprivate static let limit: Int = 30_000
  /// A loop may wait for a rollout of all pods.
  fileprivate static let limitPerPod: Int = 100
  /// The program steps that take about as long as an event.
  fileprivate static let stepsPerEvent: Int = 250
  /// The events that take about as long as resuming the program.
  fileprivate static let eventsPerWait: Int = 5

  fileprivate(set) var loop: RunningLoop
  package let start: Instant
  /// The journal's event count when polling began.
  fileprivate let events: Int
  /// The process's effort when polling began.
  fileprivate let effort: Int
  fileprivate var waits: Int = 0

  /// The start of the loop's text, after its script and line if it has one.
  package var source: String { (loop.location.map { $0 + ": " } ?? "") + loop.text }

  /// The message for a line that was ended in this loop.
  package func message(at now: Instant) -> Text {
    let seconds: Int64 = (now - start).count / 1000
    return Text(
      """
      This line was ended: a loop reached the work limit after \(seconds) simulated seconds.
        \(source)
      On a real machine it runs until its condition changes or you press Ctrl-C.
      Check what it waits for, or type why.

      """,
      """
      此行已终止：下面的循环运行了 \(seconds) 秒模拟时间，已达到工作量上限。
        \(source)
      在真实的机器上，循环会一直运行，直到条件改变或按下 Ctrl-C。
      请检查循环等待的条件，或输入 why。

      """)
  }
}

extension World {
  /// The process that polls on behalf of a command: the command itself, its job, or the container
  /// that it waits for.
  package func poller(for pid: Int) -> Int? {
    let worker: Int = awaitedProcess(of: pid)
    if processes[worker].poll != nil { return worker }
    let other: Int? =
      switch processes[worker].tape.pending {
      case .attach(let attached, seen: _, forInput: _)?: attached
      case .docker(.wait(let id), let host)?:
        runtime.mainProcesses[.container(node: host, pod: "", name: id)]
      default: nil
      }
    return other.flatMap { processes[$0].poll == nil ? nil : $0 }
  }

  /// True if a command's polling loop has done too much work. Only the latest `events` and `steps`
  /// count, because a job or a container may have polled long before the command began.
  /// - Parameter reports: the start time of a loop that has reached the limit before, and how often
  ///   it did. Each time doubles that loop's limit.
  package func isOverPollingLimit(
    _ pid: Int, events: Int, steps: Int, reports: (loop: Instant, count: Int)?
  ) -> Bool {
    // A cheap upper bound comes first: it assumes that every event resumed the loop.
    guard events * (1 + Poll.eventsPerWait) + steps / Poll.stepsPerEvent > Poll.limit,
      let pid = poller(for: pid),
      let poll = processes[pid].poll?.wrappedValue, processes[pid].deadline == nil
    else { return false }
    let eventWork: Int = min(events, journal.count - poll.events)
    let waitWork: Int = min(events, poll.waits) * Poll.eventsPerWait
    let stepWork: Int = min(steps, processes[pid].effort - poll.effort) / Poll.stepsPerEvent
    let work: Int = eventWork + waitWork + stepWork
    let doublings: Int = reports?.loop == poll.start ? reports?.count ?? 0 : 0
    return work >> doublings > Poll.limit + Poll.limitPerPod * processes[pid].peakPodCount
  }

  /// False if a process's loop has no exit, and there is no job or pod that could kill it.
  package func canLeaveLoop(_ pid: Int) -> Bool {
    processes[pid].poll?.wrappedValue.loop.hasExit != false
      || activeProcessIDs.contains { $0 != pid && processes[$0].role == .job }
      || api.store.tables[Catalog.cronJobs].count > 0
      || api.store.tables[Catalog.pods].records.contains {
        ($0 as? Object<Pod>)?.spec.rest["hostPID"] == true
      }
  }

  /// Records the loop that a process polls in after a run. Typed input starts the count over.
  mutating func updatePoll(of pid: Int, in loop: RunningLoop?) {
    guard let loop, processes[pid].inputPrompt == nil
    else {
      processes[pid].poll = nil
      return
    }
    var poll: Poll =
      processes[pid].poll?.wrappedValue
      ?? Poll(loop: loop, start: now, events: journal.count, effort: processes[pid].effort)
    poll.waits += 1
    poll.loop = loop
    processes[pid].poll = Shared(wrappedValue: poll)
  }

  /// Ends the whole line that an interactive shell runs. The shell returns to its prompt.
  mutating func cancelLine(of pid: Int, cause: EventID) {
    // Only a pending call can receive the cancellation.
    for _ in 0..<8 where processes[pid].tape.pending == nil { run(pid, cause: cause) }
    guard processes[pid].isRunning, processes[pid].inputPrompt == nil else { return }
    interruptCommand(pid, with: .cancelled, cause: cause)
  }
}
