import Console

extension Recorder {
  /// Types a line and records it, where neither files nor an editor are at hand.
  package mutating func play(
    _ line: String, _ session: inout any Session, at now: Int64
  ) -> [String] {
    var rows = output(session.drain().map(\.text).joined(), at: now)
    rows += typed(line, &session, at: now)
    session.submit(line)
    loop: while true {
      switch session.advance(events: 2_000) {
      case .running: continue
      case .finished: break loop
      case .wantsFile(let path):
        let problem = "no such file or directory"
        read(path, nil, problem: problem)
        session.supply(file: path, nil, problem: problem)
      case .wantsEdit: session.supply(edited: nil, problem: "")
      }
    }
    rows += output(session.drain().map(\.text).joined(), at: now)
    return rows + finished(session, at: now)
  }
}
