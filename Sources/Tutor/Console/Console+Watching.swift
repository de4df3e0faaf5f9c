import Cluster
import Messages
import Resources
import Scoring
import Simulation
import Store
import Timeline
import Tree

// Decides when to stop a command that is waiting in a settled cluster, such as `kubectl get -w`.
// The learner cannot press Ctrl-C in simulated time, so the console must do it. Before it stops a
// command, it runs a copy of the world forward to see whether the command would see a change or end
// by itself. Because a whole line is one process, stopping only the command takes an injection that
// answers its pending call (`World.stopWatch`).
extension Console {
  private static let watchMinutes: Int64 = ForegroundProcess.watchTimeout.count / 60_000
  /// The most events to handle in the copy.
  private static let mostEventsAhead: Int = 100_000
  /// The most program steps to run in the copy. A container in a busy loop would exceed this.
  private static let mostEffortAhead: Int = 2_000_000

  static let containerLimit = Limit(
    Int(watchMinutes),
    "simulated minutes, or \(mostEffortAhead / 1_000_000) million steps, of waiting for a container. To wait longer, run it under timeout",
    "分钟模拟时间或 \(mostEffortAhead / 10_000) 万步（等待容器）。如需等待更久，请在 timeout 下运行")

  /// Runs up to the watch's next change, or ends the watch and says why.
  mutating func followWatch(_ pid: Int, worker: Int) {
    let end: Instant = world.endOfWatch(worker)
    guard world.now <= end else {
      return endForeground(pid, worker: worker, saying: Self.limitReached)
    }
    let ahead = lookAhead(for: worker, until: world.now + ForegroundProcess.watchTimeout)
    guard let events = ahead.events else {
      return endForeground(pid, worker: worker, saying: noChangeNotice(for: ahead.at - world.now))
    }
    guard ahead.at <= end else {
      return endForeground(pid, worker: worker, saying: Self.limitReached)
    }
    run(events: events)
  }

  /// Runs to the end of the foreground command; false if it does not end by itself within the time limit of a watch.
  /// - Parameter canBecomeJob: true for a container, which continues as a job if it is slow and no command follows it.
  mutating func finishCommand(of pid: Int, canBecomeJob: Bool) -> Bool {
    let worker: Int = world.awaitedProcess(of: pid)
    guard let started = world.process(worker)?.commandStartedAt else { return false }
    let horizon: Instant = world.now + ForegroundProcess.watchTimeout
    let effortLimit: Int = world.totalEffort + Self.mostEffortAhead
    var copy: World = timeline.world
    for count in 1...Self.mostEventsAhead {
      guard let next = copy.queue.nextInstant, next <= horizon, copy.totalEffort < effortLimit,
        copy.step() != nil
      else { return false }
      // The line has moved on to its next command, or now reads input.
      let continues: Bool =
        copy.processes[worker].commandStartedAt != started
        || copy.processes[worker].inputPrompt != nil
      guard continues || !copy.processes[worker].isRunning else { continue }
      if canBecomeJob, !continues, copy.now > world.now + Self.settlingTime { return false }
      run(events: count)
      return true
    }
    return false
  }

  /// Ends a command that would wait until Ctrl-C.
  mutating func stopWaiting(_ pid: Int) {
    let worker: Int = world.awaitedProcess(of: pid)
    let isBlocked: Bool =
      world.process(worker)?.watchPurpose == .condition
    endForeground(pid, worker: worker, saying: isBlocked ? Self.blocked : Foreground.notice)
  }

  private mutating func run(events: Int) {
    var events: Int = events
    while events > 0, case .program = running.activity {
      let count: Int = run(atMost: events) { _, _ in true }
      events = count == 0 ? 0 : events - count
    }
  }

  /// Finds the watch's next change in a copy of the world.
  /// - Returns: the number of events until the change, and its time. If there is no change,
  ///   `events` is nil and `at` is how far the search got.
  private func lookAhead(for worker: Int, until horizon: Instant) -> (events: Int?, at: Instant) {
    var copy: World = timeline.world
    for count in 1...Self.mostEventsAhead {
      guard let next = copy.queue.nextInstant, next <= horizon, let entry = copy.step() else {
        return (nil, horizon)
      }
      if case .watchEvent(let notice, .process(worker)) = entry.signal.body, !isHeartbeat(notice) {
        return (count, copy.now)
      }
    }
    return (nil, copy.now)
  }

  /// True for a kubelet's periodic report that changes nothing in the node's row. A watch does not wait for those.
  private func isHeartbeat(_ notice: WatchEvent) -> Bool {
    guard notice.kind == Catalog.nodes, notice.type == .modified,
      let old = timeline.world.api.store.tables[Catalog.nodes][notice.record.key]
    else { return false }
    let new = notice.record
    let now = timeline.world.now
    return old.cells(now) == new.cells(now) && old.tree["spec"] == new.tree["spec"]
      && old.metadata.labels == new.metadata.labels
  }

  private static let blocked = Text(
    "(The command was interrupted because what it waits for does not happen in the next \(watchMinutes) minutes. On a real machine it keeps waiting until you press Ctrl-C.)\n",
    "（接下来 \(watchMinutes) 分钟内，这条命令等待的条件不会满足，命令已中断。在真实的机器上，它会一直等待，按 Ctrl-C 才会停止。）\n")

  private static let limitReached = Text(
    "(The watch ended at its limit of \(watchMinutes) simulated minutes. Run it again to see more. A real watch runs until you press Ctrl-C.)\n",
    "（watch 已达到 \(watchMinutes) 分钟模拟时间的上限，再次运行可以继续观察。真实的 watch 会一直运行，按 Ctrl-C 才会停止。）\n")

  private func noChangeNotice(for time: Milliseconds) -> Text {
    let seconds: Int64 = time.count / 1000
    let span: Text =
      seconds >= 120
      ? Text("\(seconds / 60) minutes", "\(seconds / 60) 分钟")
      : Text("\(seconds) seconds", "\(seconds) 秒")
    // The prompt waits for the cluster to settle, so a watch starts after the progress that it was meant to show.
    let advice: Text =
      settings.isSandbox
      ? Text(" To see what led to this state, type changes.", "要查看此前的变化过程，请输入 changes。") : .none
    return Text(
      "(The watch ended because no change is coming in the next \(span.english). A real watch runs until you press Ctrl-C.\(advice.english))\n",
      "（接下来 \(span.chinese)内不会再有变化，watch 已结束。真实的 watch 会一直运行，按 Ctrl-C 才会停止。\(advice.chinese)）\n")
  }
}
