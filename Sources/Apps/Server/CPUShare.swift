import Platform

/// A student's share of a class server's CPU, as a token bucket. Work beyond it runs at a low
/// priority, which costs nothing on an idle server.
@MainActor
enum CPUShare {
  private static let burstMilliseconds: Int64 = 3_000
  private static let percent: Int64 = 10

  private static var balance: Int64 = burstMilliseconds * 100
  private static var last: (cpu: Int64, time: Int64) = (0, SystemClock.monotonic.milliseconds)

  static var isExceeded: Bool {
    let now: (cpu: Int64, time: Int64) = (
      CurrentProcess.cpuMilliseconds, SystemClock.monotonic.milliseconds
    )
    // In hundredths of a millisecond. The lower bound forgives a debt within ten seconds.
    balance += (now.time - last.time) * percent - (now.cpu - last.cpu) * 100
    balance = min(max(balance, -10_000 * percent), burstMilliseconds * 100)
    last = now
    return balance < 0
  }
}
