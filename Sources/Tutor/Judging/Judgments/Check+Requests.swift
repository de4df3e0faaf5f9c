import Cluster
import Console
import Snapshots

/// Finds the network requests that a task's checks send, so that the web page can draw them in the
/// goal's picture.
extension JudgedState {
  /// The most commands whose requests are drawn.
  private static let drawnLineLimit: Int = 3

  /// The network requests to draw for a goal: those of the first failing check that sends any, or
  /// those of all checks if none of the senders fails.
  package func traffic(of checks: [Check]) -> GoalTraffic? {
    let senders: [Check] = checks.filter { !$0.body.requestLines(in: self).isEmpty }
    let failing: [Check] = senders.filter { ![$0].areMet(in: self) }
    let drawn: [[Check]] = failing.isEmpty ? [senders] : failing.map { [$0] }
    let sent: [RequestTally]? = drawn.lazy.map(requests).first { !$0.isEmpty }
    return sent.map { GoalTraffic(requests: $0, isMet: failing.isEmpty) }
  }

  /// Collects the checks' requests by running each command in its own copy of the world.
  private func requests(of checks: [Check]) -> [RequestTally] {
    var seen: Set<String> = []
    let lines: [String] = checks.flatMap { $0.body.requestLines(in: self) }.filter {
      seen.insert($0).inserted
    }
    return lines.prefix(Self.drawnLineLimit).flatMap { (line: String) -> [RequestTally] in
      var copy: Console = consoleForChecking
      copy.type([line])
      var sent: [RequestTally] = copy.snapshot.traffic(since: console.snapshot.trafficMark)
      // The copy's event numbers do not exist in the learner's world.
      for index in sent.indices {
        sent[index].events = sent[index].events.map { _ in console.snapshot.eventCount }
      }
      // A check that first replaces pods describes a world that the learner does not see.
      return copy.snapshot.creations(since: console.snapshot).isEmpty ? sent : []
    }
  }
}
