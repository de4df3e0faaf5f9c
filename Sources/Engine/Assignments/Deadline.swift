import CourseFormat
import Tree

/// A time in an assignment file, and the time zone in which it was stated.
package struct Deadline: Hashable, Comparable, Sendable {
  package private(set) var unixSeconds: Int64
  /// Seconds east of UTC.
  private var offset: Int
  /// True if neither the text nor the class specifies a zone, so that the machine's zone applies.
  package let isLocal: Bool

  package init(at unixSeconds: Int64, in zone: ClassTimeZone) {
    self.unixSeconds = unixSeconds
    offset = zone.offset(unixSeconds)
    isLocal = false
  }

  init(_ entry: Entry, isStart: Bool = false, zone: ClassTimeZone) throws(LessonProblem) {
    guard let deadline = Deadline(try entry.word(), isStart: isStart, zone: zone)
    else {
      throw entry.problem(
        "expected a date such as 2027-03-01, 2027-03-01 18:00 or 2027-03-01T18:00:00+08:00")
    }
    self = deadline
  }

  /// Parses `YYYY-MM-DD[ HH:MM[:SS]][Z|±HH:MM]`. A time without an offset is in the class's zone.
  ///
  /// - Parameter isStart: true if a bare day or minute means its first second instead of its last.
  package init?(_ text: String, isStart: Bool = false, zone: ClassTimeZone) {
    var rest = text.narrowed.trimmed.uppercased()[...]
    /// Consumes the next run of digits and separators. An invalid number becomes -1.
    func numbers(separatedBy separators: String) -> [Int] {
      let field = rest.prefix { $0.isASCII && $0.isNumber || separators.contains($0) }
      rest = rest.dropFirst(field.count)
      return field.split(whereSeparator: separators.contains).map { Int($0) ?? -1 }
    }
    let date = numbers(separatedBy: "-/")
    rest = rest.drop { $0 == "T" || $0 == " " }
    var clock = numbers(separatedBy: ":")
    if clock.count == 3, rest.first == "." { _ = numbers(separatedBy: ".") }
    if clock.isEmpty { clock = isStart ? [0, 0] : [23, 59] }
    if clock.count == 2 { clock.append(isStart ? 0 : 59) }
    guard date.count == 3, (1970...9999).contains(date[0]), (1...12).contains(date[1]),
      (1...CivilTime.days(inMonth: date[1], of: date[0])).contains(date[2]),
      clock.count == 3, zip(clock, [23, 59, 59]).allSatisfy({ (0...$1).contains($0) })
    else { return nil }
    let time = CivilTime(
      year: date[0], month: date[1], day: date[2], hour: clock[0], minute: clock[1],
      second: clock[2])
    guard
      let offset = rest.isEmpty
        ? zone.offset(onClock: time.unixSeconds) : Self.offset(ofZone: rest.trimmed)
    else {
      return nil
    }
    self.offset = offset
    isLocal = rest.isEmpty && zone.name == nil
    unixSeconds = time.unixSeconds - Int64(offset)
  }

  package static func < (lhs: Self, rhs: Self) -> Bool { lhs.unixSeconds < rhs.unixSeconds }

  func adding(minutes: Int) -> Deadline {
    var later: Deadline = self
    later.unixSeconds += Int64(minutes) * 60
    return later
  }

  /// The same local time on a later date, across daylight saving changes. If the class has no zone,
  /// an explicit offset stays fixed.
  func adding(days: Int, in zone: ClassTimeZone) -> Deadline {
    var later: Deadline = adding(minutes: days * 1_440)
    guard days > 0, isLocal || zone.name != nil else { return later }
    let before: Int = zone.offset(unixSeconds)
    let after: Int = zone.offset(onClock: later.unixSeconds + Int64(before))
    later.unixSeconds += Int64(before - after)
    if offset == before { later.offset = after }
    return later
  }

  package var text: String { format(unixSeconds) }

  /// The date and time without the offset.
  package var clockText: String { String(text.dropLast(" +00:00".count)) }

  /// A time in the deadline's zone: `2027-03-01 18:00:59 +08:00`.
  package func format(_ seconds: Int64) -> String {
    let local = Timestamp(seconds: seconds + Int64(offset)).text
    let minutes = abs(offset) / 60
    return String(local.dropLast()).replacing("T", with: " ") + (offset < 0 ? " -" : " +")
      + CivilTime.twoDigits(minutes / 60) + ":" + CivilTime.twoDigits(minutes % 60)
  }

  /// Parses `Z`, `UTC`, `+8`, `+0800` or `+08:00` into seconds east of UTC.
  private static func offset(ofZone zone: String) -> Int? {
    if zone == "Z" || zone == "UTC" { return 0 }
    let digits = zone.dropFirst().filter { $0 != ":" }
    guard let sign = zone.first, "+-".contains(sign), digits.count <= 4, let value = UInt(digits)
    else { return nil }
    let hasMinutes: Bool = digits.count > 2
    let hours: UInt = hasMinutes ? value / 100 : value
    let minutes: UInt = hasMinutes ? value % 100 : 0
    guard hours <= 14, minutes < 60 else { return nil }
    return Int(hours * 3_600 + minutes * 60) * (sign == "-" ? -1 : 1)
  }
}
