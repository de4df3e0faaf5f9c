import Resources
import Simulation

/// Identifies the state of the world in which a program resumes.
struct ResumePoint: Equatable, Sendable {
  let cause: EventID
  private let now: Instant
  private let scheduledCount: UInt64
  private let pendingCount: Int
  private let marks: World.Marks

  init(_ world: World, cause: EventID) {
    self.cause = cause
    now = world.now
    scheduledCount = world.queue.scheduledCount
    pendingCount = world.queue.count
    marks = world.marks
  }
}

/// The results of a program's next runs, computed ahead of time by a `Lookahead`.
///
/// Resuming a program normally replays it from the start, which is slow after many waits. A long
/// program therefore runs ahead once, in a private copy of the world. The real world then applies
/// these results as it reaches the same states. Any input from outside the world invalidates them.
struct Forecast: Sendable {
  let pid: Int
  private var results = PagedArray<Shared<(point: ResumePoint, result: RunResult)>>()
  private var position: Int = 0

  init(pid: Int) { self.pid = pid }

  var isEmpty: Bool { position == results.count }

  mutating func append(_ result: RunResult, at point: ResumePoint) {
    results.append(Shared(wrappedValue: (point, result)))
  }

  /// Removes the next result; nil when it was computed for another state of the world.
  mutating func next(at point: ResumePoint) -> RunResult? {
    guard !isEmpty, results[position].wrappedValue.point == point else { return nil }
    position += 1
    return results[position - 1].wrappedValue.result
  }
}

/// A world's role in a `Lookahead`. Only one program looks ahead at a time, so that several
/// programs do not each simulate the same events.
enum Speculation: Sendable {
  case idle
  /// No program looks ahead: each replays its tape whenever it resumes.
  case disabled
  /// This is the real world, and it has precomputed results that it has not reached yet.
  indirect case following(Forecast)
  /// This is a program's private copy. It records in `due` where that program resumes, instead of
  /// running it.
  indirect case awaiting(pid: Int, due: ResumePoint?, isTransparent: Bool)
  /// The private copy of a transparent lookahead, which ends because another long program has
  /// resumed in it. A transparent lookahead, as for a container's program, charges the same work as
  /// replays would.
  case preempted
}

extension World {
  /// Drops results that were computed ahead. Call it when changing the world other than by stepping.
  package mutating func discardForecast() {
    if case .following = speculation { speculation = .idle }
  }

  /// The result of resuming a program, from the forecast or from a replay; nil in that program's private copy.
  mutating func result(ofResuming pid: Int, cause: EventID, endsEvent: Bool) -> RunResult? {
    processes[pid].resumeCount += 1
    processes[pid].peakPodCount = max(
      processes[pid].peakPodCount, api.store.tables[Catalog.pods].count)
    var looksAhead = false
    switch speculation {
    case .awaiting(pid, let due, let isTransparent):
      // This is the program's own copy: record the first point at which it would resume.
      speculation = .awaiting(
        pid: pid, due: due ?? ResumePoint(self, cause: cause), isTransparent: isTransparent)
      return nil
    case .awaiting(_, _, isTransparent: true):
      // Another program resumes in the copy. If it is long too, it would be replayed both here and
      // in the real world. `isLogged` is true for a container's main program and its jobs.
      let competes =
        isLogged(processes[pid])
        ? processes[pid].resumeCount >= Lookahead.containerThreshold
        : endsEvent && isReadyToLookAhead(pid)
      if competes { speculation = .preempted }
    case .following(let forecast) where forecast.pid == pid:
      // Each typed line discards the forecast, and a container must not compute a new one for each of them.
      if isLogged(processes[pid]) { postponeLookahead(of: pid) }
      if let result = follow(forecast, cause: cause) { return result }
    case .idle: looksAhead = endsEvent && isReadyToLookAhead(pid)
    case .awaiting, .following, .preempted, .disabled: break
    }
    if looksAhead { postponeLookahead(of: pid) }
    let process = processes[pid]
    var system = System(process, self)
    if looksAhead { system.lookahead = Lookahead(for: process, in: self, cause: cause) }
    let result = process.run(&system)
    guard let forecast = system.forecast(endingWith: result) else { return result }
    return follow(forecast, cause: cause)
  }

  private func isReadyToLookAhead(_ pid: Int) -> Bool {
    let count = processes[pid].resumeCount
    guard count >= processes[pid].nextLookahead else { return false }
    return count >= Lookahead.containerThreshold || !isLogged(processes[pid])
  }

  private mutating func postponeLookahead(of pid: Int) {
    processes[pid].nextLookahead = processes[pid].resumeCount + Lookahead.threshold
  }

  /// Takes the forecast's next result, and drops the forecast if it is exhausted or out of date.
  private mutating func follow(_ forecast: Forecast, cause: EventID) -> RunResult? {
    var forecast = forecast
    let result = forecast.next(at: ResumePoint(self, cause: cause))
    speculation = result == nil || forecast.isEmpty ? .idle : .following(forecast)
    return result
  }
}
