import Cluster
import Messages
import Resources
import Simulation
import Snapshots
import Timeline
import TranscriptFormat

/// The world's clock and counters when a line was submitted, from which its budget is measured.
struct LineStart: Sendable {
  var at = Instant.zero
  var events = 0
  var totalEffort = 0
  /// The purpose of each watch in this line that the console has stopped.
  var stoppedWatches: [WatchPurpose] = []
  /// The line's process and the timeline position before it. Nil once the line is in `endedLines`.
  var foreground: (pid: Int, before: TimelinePosition)?
  /// The start of the last loop that was reported as a long wait, and the number of its reports.
  var longWaits: (loop: Instant, count: Int)?

  init() {}

  init(_ world: World) {
    at = world.now
    events = world.journal.count
    totalEffort = world.totalEffort
  }

  private static let mostEvents: Int = 10_000_000

  /// True when the line has used up its budget of simulated time, events or program steps. Real
  /// time is never measured, so a line ends at the same point in every replay.
  func isOverBudget(in world: World, timeLimit: Milliseconds) -> Bool {
    // About a second's worth of program steps. A line may also list all pods once for each pod.
    let pods: Int = world.api.store.tables[Catalog.pods].count
    return world.now - at > timeLimit || world.journal.count - events > Self.mostEvents
      || world.totalEffort - totalEffort > 20_000_000 + 100 * pods * pods
  }

  func isOverPollingLimit(_ pid: Int, in world: World) -> Bool {
    world.isOverPollingLimit(
      pid, events: world.journal.count - events, steps: world.totalEffort - totalEffort,
      reports: longWaits)
  }
}

extension Console {
  /// The limits on one call of `advance`. Ctrl-C takes effect between two calls. A round is an
  /// event or a change of activity, and effort counts the steps that simulated programs have
  /// executed.
  struct Slice {
    let lastRound: Int
    /// The world's effort when the call began.
    let effort: Int

    func isSpent(in world: World) -> Bool { abs(world.totalEffort - effort) > 500_000 }
  }

  /// Makes the next line end at the point that its transcript recorded. Used during a replay.
  package mutating func endLine(at cutoff: Cutoff?) { running.cutoff = cutoff }

  /// Reports a loop that has reached the polling limit, or ends it if it has no exit.
  mutating func reachPollingLimit(_ pid: Int) -> Advance {
    guard let poller = world.poller(for: pid), let poll = world.processes[poller].poll?.wrappedValue
    else { return endOverdue(pid) }
    // `poller` is the process that runs the loop. A replay with a recorded `cutoff` ends the loop
    // at that point instead.
    let reports: Int = running.lineStart.longWaits.map { $0.loop == poll.start ? $0.count : 0 } ?? 0
    if reports == 0, running.cutoff == nil, !world.canLeaveLoop(poller) { return endOverdue(pid) }
    running.lineStart.longWaits = (poll.start, reports + 1)
    return .longWait(
      LongWait(
        loop: poll.source, seconds: (world.now - poll.start).count / 1000,
        isNested: !world.processes[poller].hasCheckpoint))
  }

  /// Ends the foreground program, which has used up the budget of its line or of a polling loop.
  mutating func endOverdue(_ pid: Int) -> Advance {
    let seconds: Int64 = (world.now - running.lineStart.at).count / 1000
    let events: Int = world.journal.count - running.lineStart.events
    if let poller = world.poller(for: pid), !world.hasDeadline(of: poller),
      let poll = world.process(poller)?.poll?.wrappedValue
    {
      end(poll, foreground: pid)
    } else {
      end(pid, seconds: seconds, events: events)
    }
    return .cutOff(.line(seconds: seconds, events: events))
  }

  private mutating func end(_ pid: Int, seconds: Int64, events: Int) {
    interrupt(pid, worker: pid)
    failLine(
      Text(
        "This line was ended: it has taken \(seconds) seconds of the model's time and \(events) events, and was not done. What it did so far stays; a line that ends by itself (a number of rounds, a timeout) goes further.\n",
        "此行已终止：它用了模型时间 \(seconds) 秒、\(events) 个事件仍未结束。已完成的部分保留；能自行结束的命令（限定次数或超时）可以走得更远。\n"
      )[language])
    running.activity = .idle
  }

  private mutating func end(_ poll: Poll, foreground pid: Int) {
    interrupt(pid, worker: world.awaitedProcess(of: pid))
    running.activity = .idle
    failLine(poll.message(at: world.now)[language])
  }

  /// Gives a line that has reached a limit the exit code of timeout(1), also in `$?`.
  mutating func failLine(_ message: String) {
    say(Outcome(err: message, exit: 124))
    var session: ShellSession = timeline.world.shellSession(at: promptPlace)
    session.status = 124
    timeline.inject(.remember(session, promptPlace))
  }
}

extension Cutoff {
  /// True when a replayed line has reached this recorded point. The time was recorded in whole
  /// seconds, so within that second the event count or the polling limit decides.
  func isReached(by pid: Int, from start: LineStart, in world: World) -> Bool {
    switch self {
    case .line(let seconds, let events):
      let elapsed: Int64 = (world.now - start.at).count / 1000
      let handled: Int = world.journal.count - start.events
      return (elapsed, handled) >= (seconds, events)
    case .loop(let source, let seconds):
      guard let poller = world.poller(for: pid),
        let poll = world.processes[poller].poll?.wrappedValue,
        poll.source == source
      else { return false }
      let elapsed: Int64 = (world.now - poll.start).count / 1000
      return elapsed > seconds || elapsed == seconds && start.isOverPollingLimit(pid, in: world)
    }
  }
}
