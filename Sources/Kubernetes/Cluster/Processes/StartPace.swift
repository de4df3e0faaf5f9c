import Simulation

/// The pace of programs that start others without a pause: the first ones start at once, and then one a turn. So neither a
/// fork bomb nor an endless loop can hold the clock at one moment for ever.
struct StartPace: Hashable, Sendable {
  static let forks = StartPace(turn: 10_000, atOnce: 500)
  /// For programs of the machine that a container's program starts, such as `curl`.
  static let tools = StartPace(turn: 100_000, atOnce: 200)

  /// In microseconds, as all times here.
  private let turn: Int64
  private let atOnce: Int64
  /// The moment by which the machine has caught up.
  private var busyUntil: Int64 = 0
  /// How long the latest start had to wait.
  private var delay: Int64 = 0

  private init(turn: Int64, atOnce: Int64) {
    self.turn = turn
    self.atOnce = atOnce
  }

  /// Counts one more start, and gives the time that it waits.
  mutating func delay(at now: Instant) -> Int64 {
    busyUntil = max(busyUntil, now.microseconds) + turn
    delay = max(0, busyUntil - now.microseconds - turn * atOnce)
    return delay
  }

  /// How many small requests the latest start stands for: a real machine would have made them while it waited.
  var weight: Int64 { 1 + delay / 12_000 }
}
