/// The processor time of a container's servers. Where it has a limit, the kernel lets it run for a part of each 100 ms
/// (`cpu.max` of cgroup v2), and what is not done by then waits for the next.
package struct CPUQuota: Hashable, Sendable {
  private static let period: Int64 = 100_000
  /// The period in which cAdvisor samples a container, in microseconds.
  private static let window: Int64 = 10_000_000

  /// All that was used so far, in microseconds.
  package private(set) var total: Int64 = 0
  /// The moment by which it has done what it was asked.
  package private(set) var busyUntil: Int64 = 0
  private var periodStart: Int64 = 0
  private var usedOfPeriod: Int64 = 0
  /// The total when it was last looked at.
  private var seen: Int64 = 0
  /// The number of the latest window with any work, and the work in it and in the one before it.
  private var latestWindow: Int64 = 0
  private var latestWork: Int64 = 0
  private var previousWork: Int64 = 0

  /// Works for so many microseconds of processor time, from a moment on or when what came before is done.
  ///
  /// - Parameter limit: thousandths of a processor; nil for no limit.
  package mutating func compute(_ work: Int64, at now: Int64, limit: Int64?) {
    total += work
    if now / Self.window != latestWindow {
      previousWork = workInLastWindow(at: now)
      latestWork = 0
      latestWindow = now / Self.window
    }
    latestWork += work
    var time = max(now, busyUntil)
    guard let limit else { return busyUntil = time + work }
    let quota = min(Self.period, max(1_000, limit * Self.period / 1_000))
    if time >= periodStart + Self.period {
      periodStart = time - time % Self.period
      usedOfPeriod = 0
    }
    var left = work
    while left > 0 {
      let end = periodStart + Self.period
      let run = max(0, min(left, quota - usedOfPeriod, end - time))
      time += run
      usedOfPeriod += run
      left -= run
      guard left > 0 else { break }
      // The rest waits for the next period; those that it takes whole are passed in one step.
      let whole = (left - 1) / quota
      left -= whole * quota
      periodStart = end + whole * Self.period
      time = periodStart
      usedOfPeriod = 0
    }
    busyUntil = time
  }

  /// Microseconds of processor time per second, in the last complete window.
  package func rate(at now: Int64) -> Int64 {
    workInLastWindow(at: now) / (Self.window / 1_000_000)
  }

  private func workInLastWindow(at now: Int64) -> Int64 {
    switch now / Self.window - latestWindow {
    case 0: previousWork
    case 1: latestWork
    default: 0
    }
  }

  /// The time that was used since the last question.
  package mutating func news() -> Int64 {
    defer { seen = total }
    return total - seen
  }

  package init() {}
}
