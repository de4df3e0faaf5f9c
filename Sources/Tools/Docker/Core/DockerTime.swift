import Cluster
import Flags
import Resources
import Simulation
import Tree

/// A point in time in a flag such as `--since`: a duration before now (`10m`), a timestamp
/// (`2026-01-01T00:00:10`) or Unix seconds.
enum DockerTime {
  /// Returns nil if the text has none of these formats.
  static func parse(_ text: String, now: Instant) -> Instant? {
    if text != "0", let duration = try? GoDuration(parsing: text) {
      // The client sends whole seconds to the engine, so round the duration up.
      let start = now.unixSeconds -| (duration.nanoseconds + 999_999_999) / 1_000_000_000
      return instant(start)
    }
    if let seconds = Int64(text.prefix { $0 != "." }) { return instant(seconds) }
    // Complete a partial timestamp to RFC 3339, with zeros for missing fields and UTC as the zone.
    var timestamp = text.contains("T") ? text : text + "T00:00:00"
    let clock = timestamp.drop { $0 != "T" }
    let hasZone = clock.contains { "zZ+-".contains($0) }
    if !hasZone {
      for _ in clock.count(where: { $0 == ":" })..<max(2, clock.count(where: { $0 == ":" })) {
        timestamp += ":00"
      }
      timestamp += "Z"
    }
    return (try? Timestamp(parsing: timestamp)).map {
      Instant(microseconds: $0.microseconds -| Instant.epochUnixSeconds * 1_000_000)
    }
  }

  private static func instant(_ seconds: Int64) -> Instant {
    Instant(microseconds: (seconds -| Instant.epochUnixSeconds) *| 1_000_000)
  }
}

extension Milliseconds {
  /// Parses a Go duration such as `1m30s`.
  init?(parsing text: String) {
    guard let duration = try? GoDuration(parsing: text) else { return nil }
    self.init(duration.nanoseconds / 1_000_000)
  }
}

/// The flags that select log lines (`--since`, `--until`, `--tail`) and format them
/// (`--timestamps`).
struct LogOptions {
  static let flags = [
    FlagSpec("since"), FlagSpec("until"), FlagSpec("tail", "n", default: "all"),
    FlagSpec("timestamps", "t", .bool),
  ]

  private var since: Instant?
  private var until: Instant?
  private let tailCount: Int?
  private let showsTimes: Bool

  init(_ flags: ParsedFlags, now: Instant) throws(Halt) {
    tailCount = Int(flags.string("tail")).flatMap { $0 >= 0 ? $0 : nil }
    showsTimes = flags.bool("timestamps")
    for name in ["since", "until"] where !flags.string(name).isEmpty {
      let text = flags.string(name)
      guard let moment = DockerTime.parse(text, now: now) else {
        throw .failure(
          "invalid value for \"\(name)\": failed to parse value as time or duration: \(goQuoted(text))"
        )
      }
      if name == "since" { since = moment } else { until = moment }
    }
  }

  /// Applies `--tail` and then the time range, in the same order as the engine.
  func selectLines(_ lines: [Process.Piece]) -> [Process.Piece] {
    (tailCount.map { Array(lines.suffix($0)) } ?? lines).filter { line in
      (since.map { line.at >= $0 } ?? true) && (until.map { line.at <= $0 } ?? true)
    }
  }

  func text(of line: Process.Piece) -> String {
    (showsTimes ? MicroTime(line.at).nanoseconds + " " : "") + line.text
  }
}
