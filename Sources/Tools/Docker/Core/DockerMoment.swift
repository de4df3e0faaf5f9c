import Cluster
import Flags
import Resources
import Simulation
import Tree

/// A moment as docker's flags name it: a span back from now (`10m`), a time (`2026-01-01T00:00:10`), or seconds since 1970.
enum DockerMoment {
  /// Nil for a text that is none of them.
  static func parse(_ text: String, now: Instant) -> Instant? {
    if text != "0", let span = try? GoDuration(parsing: text) {
      // Cut to whole seconds, as it goes to the engine.
      let start = now.unixSeconds -| (span.nanoseconds + 999_999_999) / 1_000_000_000
      return instant(start)
    }
    if let seconds = Int64(text.prefix { $0 != "." }) { return instant(seconds) }
    var whole = text.contains("T") ? text : text + "T00:00:00"
    let clock = whole.drop { $0 != "T" }
    let hasZone = clock.contains { "zZ+-".contains($0) }
    if !hasZone {
      for _ in clock.count(where: { $0 == ":" })..<max(2, clock.count(where: { $0 == ":" })) {
        whole += ":00"
      }
      whole += "Z"
    }
    return (try? Timestamp(parsing: whole)).map {
      Instant(microseconds: $0.microseconds -| Instant.epochUnixSeconds * 1_000_000)
    }
  }

  private static func instant(_ seconds: Int64) -> Instant {
    Instant(microseconds: (seconds -| Instant.epochUnixSeconds) *| 1_000_000)
  }
}

extension Milliseconds {
  /// A span as Go writes it, `1m30s`; nil for any other text.
  init?(parsing text: String) {
    guard let span = try? GoDuration(parsing: text) else { return nil }
    self.init(span.nanoseconds / 1_000_000)
  }
}

/// The part of a log that somebody wants to see (`--since`, `--until`, `--tail`), and how (`--timestamps`).
struct LogChoice {
  static let flags = [
    FlagSpec("since"), FlagSpec("until"), FlagSpec("tail", "n", default: "all"),
    FlagSpec("timestamps", "t", .bool),
  ]

  private var since: Instant?
  private var until: Instant?
  private let count: Int?
  private let showsTimes: Bool

  init(_ flags: ParsedFlags, now: Instant) throws(Halt) {
    count = Int(flags.string("tail")).flatMap { $0 >= 0 ? $0 : nil }
    showsTimes = flags.bool("timestamps")
    for name in ["since", "until"] where !flags.string(name).isEmpty {
      let text = flags.string(name)
      guard let moment = DockerMoment.parse(text, now: now) else {
        throw .failure(
          "invalid value for \"\(name)\": failed to parse value as time or duration: \(goQuoted(text))"
        )
      }
      if name == "since" { since = moment } else { until = moment }
    }
  }

  /// The last lines first, and of those what lies in the time, as the engine cuts them.
  func cut(_ lines: [Process.Piece]) -> [Process.Piece] {
    (count.map { Array(lines.suffix($0)) } ?? lines).filter { line in
      (since.map { line.at >= $0 } ?? true) && (until.map { line.at <= $0 } ?? true)
    }
  }

  func text(of line: Process.Piece) -> String {
    (showsTimes ? MicroTime(line.at).nanoseconds + " " : "") + line.text
  }
}
