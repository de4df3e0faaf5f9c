import Tree

/// The error of robfig/cron for a schedule that it cannot parse.
public struct CronError: Error, Hashable, Sendable, CustomStringConvertible {
  public var description: String

  init(_ description: String) { self.description = description }
}

/// When a CronJob runs, after github.com/robfig/cron/v3's `ParseStandard`: five fields, or a word like
/// `@daily`.
public struct CronSchedule: Hashable, Sendable {
  enum Kind: Hashable, Sendable {
    case fields(CronFields)
    /// `@every`: an interval in seconds, counted from the previous run.
    case every(Int64)
  }

  let kind: Kind
  /// Seconds east of UTC.
  public var offset: Int64 = 0

  public init(parsing text: String) throws(CronError) {
    if text.isEmpty { throw CronError("empty spec string") }
    var spec = text
    if text.hasPrefix("TZ=") || text.hasPrefix("CRON_TZ="),
      let equals = text.utf8.firstIndex(of: UInt8(ascii: "="))
    {
      // Upstream does not handle a time zone without a schedule after it.
      let space = text.utf8.firstIndex(of: UInt8(ascii: " ")) ?? text.utf8.endIndex
      let name = String(text[text.utf8.index(after: equals)..<space])
      guard let zone = TimeZoneOffsets.seconds(of: name) else {
        throw CronError("provided bad location \(name): unknown time zone \(name)")
      }
      offset = zone
      spec = String(text[space...]).trimmed
    }
    kind = spec.hasPrefix("@") ? try Self.descriptor(spec) : .fields(try CronFields(spec))
  }

  private static func descriptor(_ text: String) throws(CronError) -> Kind {
    switch text {
    case "@yearly", "@annually": return .fields(try CronFields("0 0 1 1 *"))
    case "@monthly": return .fields(try CronFields("0 0 1 * *"))
    case "@weekly": return .fields(try CronFields("0 0 * * 0"))
    case "@daily", "@midnight": return .fields(try CronFields("0 0 * * *"))
    case "@hourly": return .fields(try CronFields("0 * * * *"))
    default: break
    }
    let prefix = "@every "
    guard text.hasPrefix(prefix) else { throw CronError("unrecognized descriptor: \(text)") }
    do throws(GoDurationError) {
      let duration = try GoDuration(parsing: String(text.dropFirst(prefix.count)))
      return .every(max(1, duration.seconds))
    } catch {
      throw CronError("failed to parse duration \(text): \(error.description)")
    }
  }

  /// The first scheduled Unix time after `time`, or nil if there is none within five years.
  public func next(after time: Int64) -> Int64? {
    switch kind {
    case .every(let seconds): time + seconds
    case .fields(let fields): fields.next(after: time + offset).map { $0 - offset }
    }
  }

  /// The last scheduled time after `start` and not after `end`, found by binary search.
  public func latest(after start: Int64, through end: Int64) -> Int64? {
    guard var latest = next(after: start), latest <= end else { return nil }
    if case .every(let seconds) = kind { return end - (end - start) % seconds }
    // Nothing is scheduled between `bound` and `end`.
    var bound: Int64 = end
    while latest < bound {
      let middle: Int64 = latest + (bound - latest) / 2
      if let time = next(after: middle), time <= end { latest = time } else { bound = middle }
    }
    return latest
  }
}
