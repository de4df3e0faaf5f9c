import CourseFormat

/// When an assignment opens, is due and closes, and when its solutions are released.
package struct Schedule: Sendable {
  package enum Phase: String, Sendable {
    case upcoming, open, closed
  }

  /// The first second at which work can start.
  package var opens: Deadline?
  /// The last second at which work is on time.
  package var due: Deadline?
  /// The last second at which a class server accepts work.
  package var closes: Deadline?
  /// The first second at which solutions are shown, as stated in the file.
  package var solutions: Deadline?

  /// The effective deadline: the earlier of `due` and `closes`.
  package var deadline: Deadline? { [due, closes].compactMap(\.self).min() }

  init() {}

  init(_ root: Entry, zone: ClassTimeZone) throws(LessonProblem) {
    var times: [String: Deadline] = [:]
    for name in ["opens", "due", "closes", "solutions"] {
      guard let field = root[name] else { continue }
      let isStart: Bool = name == "opens" || name == "solutions"
      let time = try Deadline(field, isStart: isStart, zone: zone)
      if let opens = times["opens"], time < opens {
        throw field.problem("is earlier than opens, \(opens.text)")
      }
      times[name] = time
    }
    opens = times["opens"]
    due = times["due"]
    closes = times["closes"]
    solutions = times["solutions"]
  }

  /// - Parameter time: Unix time in seconds.
  package func phase(at time: Int64) -> Phase {
    if time > closes?.unixSeconds ?? .max { return .closed }
    return time < opens?.unixSeconds ?? .min ? .upcoming : .open
  }
}
