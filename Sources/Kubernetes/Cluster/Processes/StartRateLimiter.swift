import Simulation

/// Rate-limits process starts. After an initial burst, one process starts per interval, so neither
/// a fork bomb nor an endless loop can keep the clock from advancing. All times are in
/// microseconds.
struct StartRateLimiter: Hashable, Sendable {
  static let forks = StartRateLimiter(interval: 10_000, burst: 500)
  /// For network tools, such as `curl`, that a container's program starts.
  static let tools = StartRateLimiter(interval: 100_000, burst: 200)

  private let interval: Int64
  /// The number of starts that are allowed without a delay.
  private let burst: Int64
  /// The time at which all starts so far would be done, at one per interval.
  private var busyUntil: Int64 = 0
  /// The delay of the latest start.
  private var delay: Int64 = 0

  private init(interval: Int64, burst: Int64) {
    self.interval = interval
    self.burst = burst
  }

  /// Counts a start, and returns how long it must wait.
  mutating func delay(at now: Instant) -> Int64 {
    busyUntil = max(busyUntil, now.microseconds) + interval
    delay = max(0, busyUntil - now.microseconds - interval * burst)
    return delay
  }

  /// The number of small requests that the latest start represents, because a real machine would
  /// have made that many during the delay.
  var weight: Int64 { 1 + delay / 12_000 }
}
