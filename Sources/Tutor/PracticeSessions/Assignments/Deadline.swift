import LessonContent
import Tree

/// A time in an assignment file, and the time zone in which it was stated.
package struct Deadline: Hashable, Comparable, Sendable {
  package private(set) var unixSeconds: Int64
  /// Seconds east of UTC.
  private let offset: Int
  /// True if no zone was stated, so that the machine's applies.
  package let isLocal: Bool

  init(_ entry: Entry, isStart: Bool = false, localOffset: (CivilTime) -> Int) throws(LessonProblem)
  {
    guard let deadline = Deadline(try entry.word(), isStart: isStart, localOffset: localOffset)
    else {
      throw entry.problem(
        "expected a date such as 2027-03-01, 2027-03-01 18:00 or 2027-03-01T18:00:00+08:00")
    }
    self = deadline
  }

  /// Reads `YYYY-MM-DD[ HH:MM[:SS]][Z|±HH:MM]`. The stated day or minute counts to its end, or
  /// with `isStart` from its beginning. A time without a zone is local.
  package init?(_ text: String, isStart: Bool = false, localOffset: (CivilTime) -> Int) {
    var rest = text.narrowed.trimmed.uppercased()[...]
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
    guard let offset = rest.isEmpty ? localOffset(time) : Self.offset(ofZone: rest.trimmed) else {
      return nil
    }
    self.offset = offset
    isLocal = rest.isEmpty
    unixSeconds = time.unixSeconds - Int64(offset)
  }

  package static func < (lhs: Self, rhs: Self) -> Bool { lhs.unixSeconds < rhs.unixSeconds }

  func adding(minutes: Int) -> Deadline {
    var later: Deadline = self
    later.unixSeconds += Int64(minutes) * 60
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

  private static func offset(ofZone zone: String) -> Int? {
    if zone == "Z" || zone == "UTC" { return 0 }
    let digits = zone.dropFirst().filter { $0 != ":" }
    guard let sign = zone.first, "+-".contains(sign), digits.count <= 4, let value = UInt(digits)
    else { return nil }
    let (hours, minutes) = digits.count > 2 ? (value / 100, value % 100) : (value, 0)
    guard hours <= 14, minutes < 60 else { return nil }
    return Int(hours * 3_600 + minutes * 60) * (sign == "-" ? -1 : 1)
  }
}
