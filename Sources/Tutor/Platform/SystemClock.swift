internal import Glibc

/// A clock of the operating system.
package struct SystemClock: Sendable {
  /// Stops while the machine is suspended.
  package static let monotonic = Self(id: CLOCK_MONOTONIC)
  /// Includes the time that the machine is suspended.
  package static let boot = Self(id: CLOCK_BOOTTIME)

  let id: Int32

  package var milliseconds: Int64 {
    var now = timespec()
    clock_gettime(id, &now)
    return Int64(now.tv_sec * 1_000 + now.tv_nsec / 1_000_000)
  }

  /// Seconds since 1970.
  package static var unixTime: Int64 { Self(id: CLOCK_REALTIME).milliseconds / 1_000 }

  /// The local time zone's seconds east of UTC. FoundationEssentials alone always reports UTC.
  package static func utcOffset(at unixTime: Int64) -> Int {
    var (instant, parts) = (time_t(unixTime), tm())
    tzset()
    return localtime_r(&instant, &parts) == nil ? 0 : parts.tm_gmtoff
  }

  /// The times at which the local UTC offset changed, oldest first. It finds one change in each week.
  package static func offsetChanges(in period: Range<Int64>) -> [Int64] {
    let week: Int64 = 7 * 86_400
    return stride(from: period.lowerBound, to: period.upperBound, by: Int(week)).compactMap {
      start in
      var (before, after): (Int64, Int64) = (start, min(start + week, period.upperBound))
      let offset: Int = utcOffset(at: before)
      guard utcOffset(at: after) != offset else { return nil }
      while after - before > 1 {
        let middle: Int64 = (before + after) / 2
        if utcOffset(at: middle) == offset { before = middle } else { after = middle }
      }
      return after
    }
  }

  /// A signal ends the sleep early.
  package static func sleep(seconds: Double) { usleep(UInt32(seconds * 1_000_000)) }
}
