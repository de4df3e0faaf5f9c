import Cluster
import Console

extension Check.Scene {
  /// The most commands whose requests are drawn.
  private static let drawnLineLimit: Int = 3

  /// The requests that some checks send, each in its own copy of the world.
  package func requests(of checks: [Check]) -> [RequestTally] {
    var seen: Set<String> = []
    let lines: [String] = checks.flatMap(requestLines).filter { seen.insert($0).inserted }
    return lines.prefix(Self.drawnLineLimit).flatMap { (line: String) -> [RequestTally] in
      var copy: Console = consoleForChecking
      copy.type([line])
      var sent: [RequestTally] = copy.snapshot.traffic(since: console.snapshot.trafficMark)
      for index in sent.indices {
        sent[index].events = sent[index].events.map { _ in console.snapshot.eventCount }
      }
      // A check that first replaces pods describes a world that the learner does not see.
      return copy.snapshot.creations(since: console.snapshot).isEmpty ? sent : []
    }
  }

  private func requestLines(of check: Check) -> [String] {
    switch check {
    case .not(let checks), .any(let checks): return checks.flatMap(requestLines)
    case .state(.matches(.request, _, _, _), _):
      var cache: Check.OutputCache = [:]
      _ = [check].allHold(in: self, &cache)
      return cache.keys.sorted()
    default:
      let clients: Set<Substring> = ["curl", "wget", "ping", "nc", "nslookup", "dig", "getent"]
      return check.commands.map(\.text).filter { line in
        !clients.isDisjoint(with: line.split { !$0.isLetter })
      }
    }
  }
}
