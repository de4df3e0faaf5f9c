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

  /// A signal ends the sleep early.
  package static func sleep(seconds: Double) { usleep(UInt32(seconds * 1_000_000)) }
}
