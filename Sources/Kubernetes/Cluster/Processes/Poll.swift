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
  fileprivate let start: Instant
  fileprivate var events: Int
  fileprivate var effort: Int
  fileprivate var waits: Int = 0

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
      && !hasFiniteWait(pid, since: poll.start)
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
    // Starting over leaves the loop time to see the end of its wait. A slow loop reaches the limit in few waits.
    if processes[pid].role == .typed, poll.waits < 8 || poll.waits.isMultiple(of: 8),
      hasFiniteWait(pid, since: poll.start)
    {
      (poll.events, poll.effort, poll.waits) = (journal.count, processes[pid].effort, 0)
    }
    processes[pid].poll = Shared(wrappedValue: poll)
  }

  /// True if a loop may be waiting for something that ends. A container's loop is more likely a load generator.
  private func hasFiniteWait(_ pid: Int, since start: Instant) -> Bool {
    hasRecentJob
      || processes[pid].role == .typed
        && (hasFiniteSleep(since: start) || hasPendingCronJob(since: start))
  }

  /// True if a Job is running or has just ended. A CronJob's do not count, because it always has a recent one.
  private var hasRecentJob: Bool {
    api.store.tables[Catalog.index(of: Job.self)].records.contains { record in
      guard let job = record as? Object<Job>, job.metadata.controller == nil else { return false }
      return job.status.conditions.allSatisfy {
        now.unixSeconds - ($0.lastTransitionTime?.unixSeconds ?? 0) < 120
      }
    }
  }

  /// True if a CronJob's first run since `start` is still to come, within a day.
  private func hasPendingCronJob(since start: Instant) -> Bool {
    api.store.tables[Catalog.index(of: CronJob.self)].records.contains { record in
      guard let spec = (record as? Object<CronJob>)?.spec, spec.suspend != true,
        var schedule = try? CronSchedule(parsing: spec.schedule)
      else { return false }
      if let offset = spec.timeZone.flatMap(TimeZoneOffsets.seconds) { schedule.offset = offset }
      guard let due = schedule.next(after: start.unixSeconds) else { return false }
      return due >= now.unixSeconds && due - start.unixSeconds < 86_400
    }
  }

  /// True if a program that is older than a loop runs only once and will wake up, so the loop may be waiting for it.
  private func hasFiniteSleep(since start: Instant) -> Bool {
    func willWake(_ pid: Int) -> Bool {
      processes[pid].isRunning && processes[pid].isSleeping && processes[pid].poll == nil
        && processes[pid].startedAt <= start
        && processes[pid].wakeTime - start < .seconds(86_400)
    }
    return guests.contains { processes[$0].role == .job && willWake($0) }
      || runtime.mainProcesses.contains { place, pid in
        willWake(pid) && container(at: place).map { $0.pod.spec.restartPolicy != "Always" } == true
      }
  }

  /// Ends the whole line that an interactive shell runs. The shell returns to its prompt.
  mutating func cancelLine(of pid: Int, cause: EventID) {
    // Only a pending call can receive the cancellation.
    for _ in 0..<8 where processes[pid].tape.pending == nil { run(pid, cause: cause) }
    guard processes[pid].isRunning, processes[pid].inputPrompt == nil else { return }
    breakOff(pid, with: .cancelled, cause: cause)
  }
}
