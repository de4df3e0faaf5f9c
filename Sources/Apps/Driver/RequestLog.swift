import TranscriptFormat

/// The browser requests that a transcript's inputs came from. Each is recorded as `ID/LINE`, where
/// LINE is the index of the request's line that completed the input.
package struct RequestLog {
  /// The request of the next input.
  package var next: (id: String, line: Int)?
  private var lines: [String: Int] = [:]
  private var latest: String?

  init() {}

  init(_ transcript: Transcript) {
    for line in transcript.lines {
      let parts: [Substring] = (line.record.request ?? "").split(separator: "/")
      latest = parts.first.map(String.init)
      if let latest, let index = parts.last.flatMap({ Int($0) }) { lines[latest] = max(0, index) }
    }
  }

  /// Notes that `next` is being recorded, and returns its text.
  mutating func record() -> String? {
    guard let (id, line) = next.take() else { return nil }
    (lines[id], latest) = (line, id)
    return "\(id)/\(line)"
  }

  /// A request's last recorded line, and whether no other input has followed it.
  package func find(_ id: String) -> (line: Int, isLatest: Bool)? {
    lines[id].map { ($0, id == latest) }
  }
}
