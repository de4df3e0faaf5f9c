import Tree

/// The five fields of a cron schedule, following `SpecSchedule` in robfig/cron. Each field is a bit
/// set, in which bit N means that the value N matches.
struct CronFields: Hashable, Sendable {
  private var minutes: UInt64 = 0
  private var hours: UInt64 = 0
  private var days: UInt64 = 0
  private var months: UInt64 = 0
  private var weekdays: UInt64 = 0

  /// An extra bit that marks a field as unrestricted (`*` or `?`).
  private static let star: UInt64 = 1 << 63

  init(_ spec: String) throws(CronError) {
    let fields = spec.unicodeScalars.split { $0.properties.isWhitespace }.map { String($0) }
    guard fields.count == 5 else {
      throw CronError(
        "expected exactly 5 fields, found \(fields.count): [\(fields.joined(separator: " "))]")
    }
    minutes = try Self.bits(fields[0], CronBounds(minimum: 0, maximum: 59))
    hours = try Self.bits(fields[1], CronBounds(minimum: 0, maximum: 23))
    days = try Self.bits(fields[2], CronBounds(minimum: 1, maximum: 31))
    months = try Self.bits(fields[3], .months)
    weekdays = try Self.bits(fields[4], .weekdays)
  }

  private static func bits(_ field: String, _ bounds: CronBounds) throws(CronError) -> UInt64 {
    var bits: UInt64 = 0
    for part in field.split(separator: ",") { bits |= try range(String(part), bounds) }
    return bits
  }

  /// Parses `5`, `1-5` or `*`, each with an optional `/step`, into a bit set.
  private static func range(_ text: String, _ bounds: CronBounds) throws(CronError) -> UInt64 {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { String($0) }
    let ends = parts[0].split(separator: "-", omittingEmptySubsequences: false).map { String($0) }
    var start = bounds.minimum
    var end = bounds.maximum
    var starBit = star
    if ends[0] != "*", ends[0] != "?" {
      start = try bounds.number(ends[0])
      guard ends.count <= 2 else { throw CronError("too many hyphens: \(text)") }
      end = ends.count == 1 ? start : try bounds.number(ends[1])
      starBit = 0
    }
    var step = 1
    switch parts.count {
    case 1: break
    case 2:
      step = try CronBounds.integer(parts[1])
      if ends.count == 1 { end = bounds.maximum }
      if step > 1 { starBit = 0 }
    default: throw CronError("too many slashes: \(text)")
    }
    func failure(_ what: String) -> CronError { CronError("\(what): \(text)") }
    if start < bounds.minimum {
      throw failure("beginning of range (\(start)) below minimum (\(bounds.minimum))")
    }
    if end > bounds.maximum {
      throw failure("end of range (\(end)) above maximum (\(bounds.maximum))")
    }
    if start > end {
      throw failure("beginning of range (\(start)) beyond end of range (\(end))")
    }
    if step == 0 { throw failure("step of range should be a positive number") }
    return stride(from: start, through: end, by: step).reduce(starBit) { $0 | 1 << UInt64($1) }
  }

  /// The first matching Unix time after `time`, or nil if there is none within five years.
  func next(after time: Int64) -> Int64? {
    let start = CivilTime(unixSeconds: time + 1)
    var day = CivilTime(year: start.year, month: start.month, day: start.day)
    // The search starts partway through the first day, and at midnight on later days.
    var firstMinute = start.hour * 60 + start.minute + (start.second > 0 ? 1 : 0)
    while day.year <= start.year + 5 {
      if !has(months, day.month) {
        day = CivilTime(
          year: day.month == 12 ? day.year + 1 : day.year, month: day.month % 12 + 1, day: 1)
      } else {
        if matches(day), let minute = self.minute(from: firstMinute) {
          return day.unixSeconds + Int64(minute) * 60
        }
        day = CivilTime(unixSeconds: day.unixSeconds + 86_400)
      }
      firstMinute = 0
    }
    return nil
  }

  /// The first matching minute of a day, counted from midnight, that is not before `first`.
  private func minute(from first: Int) -> Int? {
    var minute = first
    while minute < 24 * 60 {
      if !has(hours, minute / 60) {
        minute = (minute / 60 + 1) * 60
      } else if has(minutes, minute % 60) {
        return minute
      } else {
        minute += 1
      }
    }
    return nil
  }

  /// If both the day of the month and the weekday are restricted, matching either is enough.
  private func matches(_ day: CivilTime) -> Bool {
    let matchesDay = has(days, day.day)
    let matchesWeekday = has(weekdays, day.weekday)
    let eitherIsUnrestricted = days & Self.star != 0 || weekdays & Self.star != 0
    if eitherIsUnrestricted { return matchesDay && matchesWeekday }
    return matchesDay || matchesWeekday
  }

  private func has(_ set: UInt64, _ number: Int) -> Bool { set & 1 << UInt64(number) != 0 }
}

/// The range of a cron field's values, and their names.
struct CronBounds {
  var minimum: Int
  var maximum: Int
  /// The names of consecutive values, starting with `minimum`.
  var names: [String] = []

  static let months = CronBounds(
    minimum: 1, maximum: 12,
    names: [
      "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
    ])
  static let weekdays = CronBounds(
    minimum: 0, maximum: 6, names: ["sun", "mon", "tue", "wed", "thu", "fri", "sat"])

  func number(_ text: String) throws(CronError) -> Int {
    if let index = names.firstIndex(of: text.lowercased()) { return minimum + index }
    return try Self.integer(text)
  }

  static func integer(_ text: String) throws(CronError) -> Int {
    guard let number = Int(text) else {
      let digits = text.first == "-" || text.first == "+" ? text.utf8.dropFirst() : text.utf8[...]
      let isLong = !digits.isEmpty && digits.allSatisfy(isDigit)
      throw CronError(
        "failed to parse int from \(text): strconv.Atoi: parsing \(goQuoted(text)): "
          + (isLong ? "value out of range" : "invalid syntax"))
    }
    guard number >= 0 else { throw CronError("negative number (\(number)) not allowed: \(text)") }
    return number
  }
}
