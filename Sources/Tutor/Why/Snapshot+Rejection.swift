import Cluster
import Snapshots

extension Snapshot {
  /// True if the last line failed because of what was typed, and not because of the state of the world.
  package var rejectedLastLine: Bool {
    // The console itself refuses some lines, which then have no process.
    guard let line: EndedLine = endedLines.last, line.exit == exit else {
      return [2, 127].contains(exit)
    }
    // Without an error message, a nonzero exit code is an ordinary result. 124 means a timeout, and
    // 128 or more a signal.
    guard exit != 0, exit != 124, exit < 128, !line.errors.isEmpty else { return false }
    // The world is to blame if the command found something unavailable or blocked, if a network
    // request failed, or if the API server returned an error other than those for bad input (400
    // Bad Request, 404 Not Found and 422 Invalid).
    for reason in line.process.reasons {
      if case .unavailable = reason.rule { return false }
      if !reason.blockers.isEmpty { return false }
    }
    let world: World = line.world(in: self)
    let request: SentRequest? = world.lastRequest {
      line.events.contains($0.event) && ($0.stages.failure != nil || $0.stages.status ?? 0 >= 400)
    }
    return request == nil
      && !line.events.suffix(2_000).contains { number in
        guard
          case .response(let response, .process(line.process.id), _)? = world.journal[number]?
            .signal.body,
          let status = response.failure
        else { return false }
        return ![400, 404, 422].contains(status.code)
      }
  }
}
