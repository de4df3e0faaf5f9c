import Tree

/// Dates in UTC. `Value` has no times, so these take and return a time as Unix seconds.
extension Sprig {
  package static let timeNames: Set<String> = Set(dates.map(\.name))
  /// The functions whose last argument must be a time and not an integer, which the caller checks.
  package static let strictTimeNames: Set<String> = Set(
    dates.filter { $0.parameters.last == .time }.map(\.name))

  static let dates: [Function] = [
    Function("now", []) { _, context in .int(context.now.seconds) },
    Function("date", [.string, .any]) { (call, context) throws(Failure) in
      formatted(try seconds(call[1], context), call.string(0))
    },
    Function("htmlDate", [.any]) { (call, context) throws(Failure) in
      formatted(try seconds(call[0], context), "2006-01-02")
    },
    dateInZone, dateInZone.named("date_in_zone"),
    Function("htmlDateInZone", [.any, .string]) { (call, context) throws(Failure) in
      try checkZone(call.string(1))
      return formatted(try seconds(call[0], context), "2006-01-02")
    },
    Function("unixEpoch", [.time]) { call, _ in .string(call[0].text) },
    Function("ago", [.any]) { (call, context) throws(Failure) in
      .string(GoDuration(seconds: try context.now.seconds - seconds(call[0], context)).text)
    },
    modify("dateModify"), modify("date_modify"), modify("mustDateModify"),
    modify("must_date_modify"),
  ]

  static let duration = Function("duration", [.any]) { call, _ in
    .string(GoDuration(seconds: call[0].int ?? Int64(call.string(0)) ?? 0).text)
  }

  /// The years 1 to 9999.
  private static let supportedSeconds: ClosedRange<Int64> = -62_135_596_800...253_402_300_799

  private static let dateInZone = Function("dateInZone", [.string, .any, .string]) {
    (call, context) throws(Failure) in
    try checkZone(call.string(2))
    return formatted(try seconds(call[1], context), call.string(0))
  }

  private static func modify(_ name: String) -> Function {
    Function(name, [.string, .time]) { (call, context) throws(Failure) in
      let start: Int64 = try seconds(call[1], context)
      do throws(GoDurationError) {
        return .int(start + (try GoDuration(parsing: call.string(0)).seconds))
      } catch {
        if name.hasPrefix("must") { throw .failed(error.description) }
        return call[1]
      }
    }
  }

  private static func checkZone(_ zone: String) throws(Failure) {
    guard ["", "UTC", "Local"].contains(zone) else { throw .notSimulated("the time zone \(zone)") }
  }

  /// Sprig reads an integer as Unix time, and any other value that is not a time as now.
  private static func seconds(_ value: Value, _ context: Context) throws(Failure) -> Int64 {
    let seconds: Int64 = value.int ?? context.now.seconds
    guard supportedSeconds.contains(seconds) else {
      throw .notSimulated("a date outside the years 1 to 9999")
    }
    return seconds
  }

  /// Formats with a Go layout, which is the reference time `Mon Jan 2 15:04:05 MST 2006`.
  private static func formatted(_ seconds: Int64, _ layout: String) -> Value {
    let stamp = Timestamp(seconds: seconds)
    var rest: Substring = layout[...]
    var result: String = ""
    while let first: Character = rest.first {
      if let (element, format) = layoutElements.first(where: { rest.hasPrefix($0.0) }) {
        result += element == "pm" ? stamp.formatted(format).lowercased() : stamp.formatted(format)
        rest = rest.dropFirst(element.count)
      } else {
        result.append(first)
        rest = rest.dropFirst()
      }
    }
    return .string(result)
  }

  /// Layout elements and their `strftime` formats. An element comes before its own prefixes.
  private static let layoutElements: [(String, String)] = [
    ("January", "%B"), ("Jan", "%b"), ("Monday", "%A"), ("Mon", "%a"), ("MST", "UTC"),
    ("2006", "%Y"), ("_2006", "_%Y"), ("002", "%j"), ("01", "%m"), ("02", "%d"), ("03", "%I"),
    ("04", "%M"), ("05", "%S"), ("06", "%y"), ("15", "%H"), ("_2", "%e"), ("1", "%-m"),
    ("2", "%-d"), ("3", "%-I"), ("4", "%-M"), ("5", "%-S"), ("PM", "%p"), ("pm", "%p"),
    ("Z07:00", "Z"), ("Z0700", "Z"), ("Z07", "Z"), ("-07:00", "+00:00"), ("-0700", "+0000"),
    ("-07", "+00"), (".999999999", ""), (".999999", ""), (".999", ""),
  ]
}
