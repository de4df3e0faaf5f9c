import Resources
import Simulation

/// A loop that polls, with the counters from which its work is measured.
package struct Poll: Sendable {
  /// The work after which a loop is stopped, in events. It takes a few CPU seconds.
  fileprivate static let limit: Int = 30_000
  /// A loop may wait for a rollout of all pods.
  fileprivate static let limitPerPod: Int = 100
  /// The program steps that take about as long as an event.
  fileprivate static let stepsPerEvent: Int = 250
  /// The events that take about as long as resuming the program.
  fileprivate static let eventsPerWait: Int = 5

  fileprivate var loop: RunningLoop
  let start: Instant
  fileprivate var events: Int
  fileprivate var effort: Int
  fileprivate var waits: Int = 0
  /// The time of the last timer that the loop may be waiting for.
  fileprivate(set) var lastTimer: Instant = .zero
  fileprivate var nextTimerScan: Instant = .zero
  /// The runs of a CronJob to wait for after its next one. By default it keeps three Jobs, so the fourth run deletes one.
  fileprivate var laterRuns: Int = 3

  /// Until this time, new containers and timers count as effects of the commands before the loop.
  var endOfSetup: Instant { start + .seconds(60) }

  /// The message for a line that was ended in this loop.
  package func message(at now: Instant) -> Text {
    let seconds: Int64 = (now - start).count / 1000
    let source: String = (loop.location.map { $0 + ": " } ?? "") + loop.text
    return Text(
      """
      This line was ended: a loop reached the work limit after \(seconds) simulated seconds.
        \(source)
      On a real machine it runs until its condition changes or you press Ctrl-C.
      Check what it waits for. To run it longer, give it a counter or a timeout.

      """,
      """
      此行已终止：下面的循环运行了 \(seconds) 秒模拟时间，已达到工作量上限。
        \(source)
      在真实的机器上，循环会一直运行，直到条件改变或按下 Ctrl-C。
      请检查循环等待的条件。如需运行更久，请限定次数或使用 timeout。

      """)
  }
}

extension World {
  /// The process that polls on behalf of a command: its own, its job's, or that of the container that it waits for.
  package func poller(for pid: Int) -> Int? {
    let worker: Int = worker(of: pid)
    guard processes[worker].context.limitsPolling else { return nil }
    if processes[worker].poll != nil { return worker }
    let other: Int? =
      switch processes[worker].tape.pending {
      case .attach(let other, _, _)?: other
      case .docker(.wait(let id), let host)?:
        runtime.mainProcesses[.container(node: host, pod: "", name: id)]
      default: nil
      }
    return other.flatMap { processes[$0].poll == nil ? nil : $0 }
  }

  /// True when a command's polling loop has done too much work. Only the latest `events` and `steps` count, because a job
  /// or a container may have polled long before the command began.
  package func isOverPollingLimit(_ pid: Int, events: Int, steps: Int) -> Bool {
    guard events * (1 + Poll.eventsPerWait) + steps / Poll.stepsPerEvent > Poll.limit,
      let pid = poller(for: pid),
      let poll = processes[pid].poll?.wrappedValue, processes[pid].deadline == nil
    else { return false }
    let work: Int =
      min(events, journal.count - poll.events) + min(events, poll.waits) * Poll.eventsPerWait + min(
        steps, processes[pid].effort - poll.effort)
      / Poll.stepsPerEvent
    return work > Poll.limit + Poll.limitPerPod * processes[pid].peakPodCount
      && !hasFiniteWait(pid, in: poll)
  }

  /// Records the loop that a process polls in after a run. Typed input starts the count over.
  mutating func updatePoll(of pid: Int, in loop: RunningLoop?) {
    guard let loop, processes[pid].context.limitsPolling, processes[pid].inputPrompt == nil else {
      processes[pid].poll = nil
      return
    }
    var poll: Poll =
      processes[pid].poll?.wrappedValue
      ?? Poll(loop: loop, start: now, events: journal.count, effort: processes[pid].effort)
    poll.loop = loop
    poll.waits += 1
    if processes[pid].role == .typed, now >= poll.nextTimerScan,
      poll.nextTimerScan <= poll.endOfSetup
    {
      poll.lastTimer = max(poll.lastTimer, lastAwaitableTimer(for: poll) ?? .zero)
      poll.nextTimerScan = now + .seconds(5)
    } else if processes[pid].role == .typed, poll.laterRuns > 0,
      // The controller needs a moment to set the timer for the next run.
      now > max(poll.endOfSetup, poll.lastTimer + .seconds(1))
    {
      poll.lastTimer = nextCronJobRun(for: poll) ?? .zero
      poll.laterRuns -= 1
    }
    // Starting over leaves the loop time to see the end of its wait. A slow loop reaches the limit in few waits.
    if processes[pid].role == .typed, poll.waits < 8 || poll.waits.isMultiple(of: 8),
      hasFiniteWait(pid, in: poll)
    {
      (poll.events, poll.effort, poll.waits) = (journal.count, processes[pid].effort, 0)
    }
    processes[pid].poll = Shared(wrappedValue: poll)
  }

  /// Ends the whole line that an interactive shell runs. The shell returns to its prompt.
  mutating func cancelLine(of pid: Int, cause: EventID) {
    // Only a pending call can receive the cancellation.
    for _ in 0..<8 where processes[pid].tape.pending == nil { run(pid, cause: cause) }
    guard processes[pid].isRunning, processes[pid].inputPrompt == nil else { return }
    breakOff(pid, with: .cancelled, cause: cause)
  }
}
