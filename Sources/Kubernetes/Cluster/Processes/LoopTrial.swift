import Resources
import Simulation

/// Runs a polling loop ahead in a copy of the world, to find out whether it ends.
///
/// Workloads and their timers run as usual. To save work, a loop that repeats itself is frozen for a whole number of
/// iterations, so that the others run at their own times. If the world changes during a freeze, or the loop's output
/// differs after it, the trial goes back and ends the freeze earlier.
package struct LoopTrial: Sendable {
  private static let longestFreeze: Milliseconds = .seconds(300)
  /// A slower loop runs every iteration. That costs little, and keeps its drift against a CronJob's schedule.
  private static let longestPeriodMicroseconds: Int64 = 20_000_000
  /// The iterations of a network client that run after each change: enough to reach each of 20 random backends.
  private static let networkIterations: Int = 200
  /// Leases, metrics and the probes of system pods are most of an idle cluster's work. Here they run at this interval.
  private static let routineMicroseconds: Int64 = 600_000_000
  /// The time that the cluster needs to notice a failed node or component.
  private static let detectionTime: Milliseconds = .seconds(120)

  package var world: World
  private let pid: Int
  private let start: Instant
  private let horizon: Instant
  private var iteration: Int
  /// The time of the last iteration that differed from the one before it.
  private var lastDifference: Instant
  /// A minute after each recent difference, when an age changes again. These only save going back.
  private var expectedDifferences: ArraySlice<Instant> = []
  /// The iterations that have ended since the last freeze or change in the world.
  private var quietIterations: Int = 0
  private var iterationsSinceChange: Int = 0
  private var iterationStart: Instant
  /// The length of the last iteration, in microseconds.
  private var period: Int64 = 1
  private var iterationsToSkip: Int64 = 0
  /// The world at the start of the current freeze.
  private var snapshot: Shared<World>?
  /// The trial at the start of the last freeze, until a whole iteration has repeated after it.
  private var beforeFreeze: Shared<LoopTrial>?
  private var lastSleepingIteration: Int = 0
  private var usesNetwork: Bool = false
  private var endOfExactTimers: Instant
  /// The trial before it first postponed a timer. It goes back there if the loop turns out to need all timers.
  private var beforePostponing: Shared<LoopTrial>?
  private var hasReadMetrics: Bool = false

  /// Nil for a loop without checkpoints, as in a pipe. It depends on its `Lookahead`, which a trial would invalidate.
  package init?(of poll: Poll, by pid: Int, in world: World, until horizon: Instant) {
    guard world.processes[pid].resumeCount < poll.waits else { return nil }
    (self.world, self.pid, self.horizon) = (world, pid, horizon)
    (start, iteration, lastDifference) = (poll.start, poll.loop.iteration, world.now)
    (iterationStart, endOfExactTimers) = (world.now, world.now + Self.detectionTime)
    self.world.discardForecast()
  }

  package var isPolling: Bool {
    world.processes[pid].isRunning && world.processes[pid].poll?.wrappedValue.start == start
  }

  private var usesMetrics: Bool {
    hasReadMetrics || world.api.store.tables[Catalog.autoscalers].count > 0
  }

  /// Changes along with the state outside the store.
  private var sideEffects: (Int, Int, Int, UInt64) {
    (
      world.sideEffectCount, world.runtime.varyingResponseCount,
      world.network?.fabric.unevenMatchCount ?? 0,
      world.network?.fabric.changeDigest ?? 0
    )
  }

  /// Handles one event; false if none is pending.
  package mutating func step() -> Bool {
    if endOfExactTimers >= horizon, var earlier = beforePostponing.take() {
      // With an assignment, the optimizer frees the copy before reading it.
      swap(&self, &earlier.wrappedValue)
      endOfExactTimers = horizon
    }
    endFreezeIfDue()
    // A job may stop a node and start it again.
    if world.now <= endOfExactTimers, world.hasActiveJob(besides: pid) {
      endOfExactTimers = max(endOfExactTimers, world.now + Self.detectionTime)
    }
    if postponeRoutineTimer() { return true }
    let before: (Int, Int, Int, UInt64) = sideEffects
    guard let entry = world.step() else { return false }
    if case .request(let request, _) = entry.signal.body { record(request) }
    guard let poll = world.processes[pid].poll else { return true }
    if sideEffects != before || isChange(entry) { recordChange() }
    guard snapshot == nil else { return true }
    if poll.wrappedValue.loop.iteration != iteration {
      if !poll.wrappedValue.isRepeating, var earlier = beforeFreeze.take() {
        swap(&self, &earlier.wrappedValue)
        (iterationsToSkip, lastDifference) = (iterationsToSkip / 2, world.now)
        return true
      }
      endIteration(of: poll.wrappedValue)
    }
    freezeIfDue()
    return true
  }

  /// Keeps the routine timers whose results a program reads.
  private mutating func record(_ request: Request) {
    if case .process = request.client, [Catalog.leases, Catalog.nodes].contains(request.kind) {
      endOfExactTimers = horizon
    }
    if world.api.types.indices.contains(request.kind),
      world.api.types[request.kind].resource.group == PodMetrics.resource.group
    {
      hasReadMetrics = true
    }
  }

  private mutating func recordChange() {
    if let snapshot {
      let elapsed: Int64 = world.now.microseconds - snapshot.wrappedValue.now.microseconds
      // Two iterations verify the freeze before the change.
      iterationsToSkip = max(0, min(iterationsToSkip, elapsed / period) - 2)
      world = snapshot.wrappedValue
      return
    }
    thaw()
    iterationsSinceChange = 0
    // Proxies and DNS caches show a change after a delay.
    if usesNetwork { (lastDifference, expectedDifferences) = (world.now, []) }
  }

  private mutating func endIteration(of poll: Poll) {
    while let first = expectedDifferences.first, first < iterationStart {
      expectedDifferences.removeFirst()
    }
    period = max(1, world.now.microseconds - iterationStart.microseconds)
    (iteration, iterationStart, iterationsToSkip) = (poll.loop.iteration, world.now, 0)
    quietIterations += 1
    iterationsSinceChange += 1
    if let frozen = beforeFreeze?.wrappedValue.iteration, iteration >= frozen + 2 {
      beforeFreeze = nil
    }
    if !poll.isRepeating {
      // The output may show a resource version, which counts lease renewals.
      (lastDifference, endOfExactTimers) = (world.now, horizon)
      expectedDifferences.append(world.now + .seconds(60))
    }
    // Only the second iteration ran entirely after the change. Another program may be counting a container's output.
    guard quietIterations >= 2, poll.isRepeating, world.processes[pid].role != .container,
      period < Self.longestPeriodMicroseconds,
      !usesNetwork || iterationsSinceChange > Self.networkIterations
    else { return }
    let quietTime: Milliseconds =
      expectedDifferences.first.map { $0 - world.now.after(microseconds: 3 * period) }
      ?? world.now - lastDifference
    let gap: Milliseconds = min(
      quietTime, Self.longestFreeze, Milliseconds((horizon - world.now).count / 2))
    iterationsToSkip = gap.count * 1000 / period - 1
  }

  /// Freezes the loop in a sleep if it has one, because a request or a timeout would continue during the freeze.
  private mutating func freezeIfDue() {
    var canFreeze: Bool = lastSleepingIteration < iteration - 1
    switch world.processes[pid].tape.pending {
    case .sleep?: (lastSleepingIteration, canFreeze) = (iteration, true)
    case .toolOutput?: usesNetwork = true
    default: break
    }
    guard iterationsToSkip > 0, world.processes[pid].deadline == nil else { return }
    if canFreeze { world.processes[pid].isFrozen = true }
    if world.processes[pid].isHeld { snapshot = Shared(wrappedValue: world) }
  }

  private mutating func endFreezeIfDue() {
    guard let snapshot else { return }
    let end: Instant = snapshot.wrappedValue.now.after(microseconds: iterationsToSkip * period)
    guard world.queue.nextInstant ?? end >= end else { return }
    if iterationsToSkip > 0 {
      var earlier: LoopTrial = self
      earlier.world = snapshot.wrappedValue
      beforeFreeze = Shared(wrappedValue: earlier)
    }
    world.queue.advance(to: end)
    thaw()
  }

  private mutating func thaw() {
    (quietIterations, iterationsToSkip, snapshot) = (0, 0, nil)
    world.processes[pid].isFrozen = false
    if world.processes[pid].isHeld { world.schedule(.resume(pid), cause: nil) }
    world.processes[pid].isHeld = false
  }

  /// True for a write other than a heartbeat, the activity of another program or a Docker engine, and measured load.
  private func isChange(_ entry: JournalEntry) -> Bool {
    switch entry.signal.body {
    case .request(let request, _)
    where entry.signal.isBackground
      && (request.kind == Catalog.leases || request.kind == Catalog.nodes):
      false
    case .resume(let other), .wake(.process(let other), _):
      if case .probe = world.processes[other].role { false } else { other != pid }
    case .wake(.apiServer, .heartbeat): false
    case .answer: usesMetrics
    case .wake(_, .measure) where hasReadMetrics: true
    case .docker: true
    default: !entry.revisions.isEmpty
    }
  }

  /// Moves the next event to the end of the current interval; false if it is not a routine timer.
  private mutating func postponeRoutineTimer() -> Bool {
    guard let event = world.queue.nextEvent, let phase = routinePhase(of: event.signal) else {
      return false
    }
    let offset: Int64 = (event.at.microseconds - phase) % Self.routineMicroseconds
    guard offset != 0, event.at > endOfExactTimers, endOfExactTimers < horizon else { return false }
    if beforePostponing == nil { beforePostponing = Shared(wrappedValue: self) }
    _ = world.queue.next()
    world.schedule(
      event.signal.body, afterMicroseconds: Self.routineMicroseconds - offset, cause: event.cause,
      background: true)
    return true
  }

  /// The microseconds into an interval at which a routine timer fires. Leases are checked after they are renewed.
  private func routinePhase(of signal: EventPayload) -> Int64? {
    guard signal.isBackground else { return nil }
    return switch signal.body {
    case .wake(_, .monitorNodes), .wake(.standby, .elect): 1_000_000
    case .wake(_, .elect), .wake(_, .heartbeat): 0
    case .wake(_, .measure): usesMetrics ? nil : 0
    case .wake(.kubelet(let node), .runtime(let pod, _, .probe)):
      world.kubelets[node]?.worker(pod)?.pod.metadata.namespace == "kube-system" ? 0 : nil
    default: nil
    }
  }
}
