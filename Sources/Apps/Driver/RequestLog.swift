import TranscriptFormat

/// The browser requests that a transcript's inputs came from, so that a retried request is not run
/// twice. Each is recorded as `ID/LINE`, where LINE is the index of the request's line that
/// completed the input.
package struct RequestLog {
  /// The request of the next input.
  package var next: (id: String, line: Int)?
  private var lastLineByID: [String: Int] = [:]
  private var latestID: String?

  init() {}

  init(_ transcript: Transcript) {
    for line in transcript.lines {
      let parts: [Substring] = (line.record.request ?? "").split(separator: "/")
      latestID = parts.first.map(String.init)
      if let latestID, let index = parts.last.flatMap({ Int($0) }) {
        lastLineByID[latestID] = max(0, index)
      }
    }
  }

  /// Notes that `next` is being recorded, and returns its text.
  mutating func record() -> String? {
    guard let (id, line) = next.take() else { return nil }
    lastLineByID[id] = line
    latestID = id
    return "\(id)/\(line)"
  }

  /// A request's last recorded line, and whether no other input has followed it.
  package func find(_ id: String) -> (line: Int, isLatest: Bool)? {
    lastLineByID[id].map { ($0, id == latestID) }
  }
}
