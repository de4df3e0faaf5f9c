import Platform

/// A student's share of a class server's CPU, as a token bucket. Work beyond it runs at a low
/// priority, which costs nothing on an idle server.
@MainActor
enum CPUShare {
  /// The CPU time that a student can use at once.
  private static let burstMilliseconds: Int64 = 3_000
  /// The sustained share of one core.
  private static let percent: Int64 = 10

  private static var balance: Int64 = burstMilliseconds * 100
  private static var last: (cpu: Int64, time: Int64) = (0, SystemClock.monotonic.milliseconds)

  static var isExceeded: Bool {
    let now: (cpu: Int64, time: Int64) = (
      CurrentProcess.cpuMilliseconds, SystemClock.monotonic.milliseconds
    )
    // The balance is in hundredths of a millisecond. Its lower bound limits a debt to what ten
    // seconds refill.
    balance += (now.time - last.time) * percent - (now.cpu - last.cpu) * 100
    balance = min(max(balance, -10_000 * percent), burstMilliseconds * 100)
    last = now
    return balance < 0
  }
}
