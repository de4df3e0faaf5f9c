/// Tracks and throttles the CPU time of a container's servers. All times are in microseconds.
///
/// A container with a CPU limit can run for only part of each 100 ms period (`cpu.max` in cgroup
/// v2). The remaining work waits for the next period.
package struct CPUQuota: Hashable, Sendable {
  private static let period: Int64 = 100_000
  /// The period in which cAdvisor samples a container, in microseconds.
  private static let window: Int64 = 10_000_000

  /// The CPU time used so far.
  package private(set) var total: Int64 = 0
  /// The time at which all submitted work finishes.
  package private(set) var busyUntil: Int64 = 0
  private var periodStart: Int64 = 0
  private var usedOfPeriod: Int64 = 0
  /// The value of `total` at the last call to `takeNewUsage`.
  private var reportedTotal: Int64 = 0
  /// The index of the latest sampling window with any work, and the CPU time used in that window
  /// and the previous one.
  private var latestWindow: Int64 = 0
  private var latestWork: Int64 = 0
  private var previousWork: Int64 = 0

  /// Schedules `work` microseconds of CPU time, starting at `now` or after earlier work finishes.
  ///
  /// - Parameter limit: The CPU limit in millicores, or nil for no limit.
  package mutating func compute(_ work: Int64, at now: Int64, limit: Int64?) {
    total += work
    if now / Self.window != latestWindow {
      previousWork = workInLastWindow(at: now)
      latestWork = 0
      latestWindow = now / Self.window
    }
    latestWork += work
    var time = max(now, busyUntil)
    guard let limit else {
      busyUntil = time + work
      return
    }
    let quota = min(Self.period, max(1_000, limit * Self.period / 1_000))
    if time >= periodStart + Self.period {
      periodStart = time - time % Self.period
      usedOfPeriod = 0
    }
    var remaining = work
    while remaining > 0 {
      let end = periodStart + Self.period
      let run = max(0, min(remaining, quota - usedOfPeriod, end - time))
      time += run
      usedOfPeriod += run
      remaining -= run
      guard remaining > 0 else { break }
      // The rest waits for the next period. Skip all fully used periods in one step.
      let fullPeriods = (remaining - 1) / quota
      remaining -= fullPeriods * quota
      periodStart = end + fullPeriods * Self.period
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

  /// Returns the CPU time used since the previous call.
  package mutating func takeNewUsage() -> Int64 {
    defer { reportedTotal = total }
    return total - reportedTotal
  }

  package init() {}
}
