import Lessons

extension Recorder {
  /// Runs and records a line without access to the disk or an editor. Returns the transcript's new
  /// lines.
  package mutating func play(
    _ line: String, _ session: inout any Session, at now: Int64
  ) -> [String] {
    var rows = output(session.takeText(), at: now)
    rows += typed(line, &session, at: now)
    let spans: [Span] = session.run(line) { path in
      read(path, nil, problem: "no such file or directory")
      return (nil, "no such file or directory")
    }
    rows += output(spans.map(\.text).joined(), at: now)
    return rows + finished(session, at: now)
  }
}
