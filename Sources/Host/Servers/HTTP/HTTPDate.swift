import Tree

/// A time in UTC, with the formats that servers use in headers, logs and directory listings.
package struct HTTPDate: Hashable, Sendable {
  /// Unix time.
  package let seconds: Int64
  private let time: CivilTime

  package init(_ seconds: Int64) {
    self.seconds = seconds
    time = CivilTime(unixSeconds: seconds)
  }

  private var month: String { time.monthName }
  private var weekday: String { time.weekdayName }
  private var clock: String { time.clock }
  private func twoDigits(_ number: Int) -> String { CivilTime.twoDigits(number) }

  /// `Thu, 17 Dec 2026 09:05:00 GMT`
  package var header: String {
    "\(weekday), \(twoDigits(time.day)) \(month) \(time.year) \(clock) GMT"
  }
  /// `17/Dec/2026:09:05:00 +0000`
  package var log: String { "\(twoDigits(time.day))/\(month)/\(time.year):\(clock) +0000" }
  /// `17-Dec-2026 09:05`
  package var listing: String { "\(twoDigits(time.day))-\(month)-\(time.year) \(clock.prefix(5))" }
  /// `2026/12/17 09:05:00`
  package var slashed: String {
    "\(time.year)/\(twoDigits(time.month))/\(twoDigits(time.day)) \(clock)"
  }
  /// `2026-12-17 09:05:00`
  package var dashed: String {
    "\(time.year)-\(twoDigits(time.month))-\(twoDigits(time.day)) \(clock)"
  }
  /// `17 Dec 2026 09:05:00`
  package var spaced: String { "\(twoDigits(time.day)) \(month) \(time.year) \(clock)" }
  /// `Thu Dec 17 09:05:00 2026`
  package var unix: String { "\(weekday) \(month) \(twoDigits(time.day)) \(clock) \(time.year)" }

  /// Parses a date in the format of `header`; nil if it is invalid.
  package static func parse(_ text: String) -> HTTPDate? {
    let words = text.split(separator: " ")
    guard words.count == 6, let day = Int(words[1]), let year = Int(words[3]),
      let month = CivilTime.monthNames.firstIndex(where: { $0 == words[2] }),
      (1970...9999).contains(year),
      (1...31).contains(day)
    else { return nil }
    let clock = words[4].split(separator: ":").compactMap { Int($0) }
    guard clock.count == 3, clock.allSatisfy({ (0...60).contains($0) }) else { return nil }
    let time = CivilTime(
      year: year, month: month + 1, day: day, hour: clock[0], minute: clock[1], second: clock[2])
    return HTTPDate(time.unixSeconds)
  }
}
