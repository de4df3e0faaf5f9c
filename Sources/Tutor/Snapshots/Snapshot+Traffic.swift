import Cluster

/// The requests of the last `load` command, which ran in a copy of the world.
package struct GeneratedLoad: Sendable {
  /// How many loads the session has run.
  private(set) var number: Int = 0
  private(set) var traffic: [RequestTally] = []

  package init() {}

  /// Keeps the requests that a load sent. Their events exist only in the copy, so all are
  /// attributed to `event`.
  ///
  /// - Parameter event: the number of events in the world that was copied.
  package mutating func record(_ copy: World, since event: Int) {
    number += 1
    traffic = copy.traffic(since: event).filter { $0.request.process == nil }
    for index in traffic.indices {
      traffic[index].events = traffic[index].events.map { _ in event }
    }
  }
}

/// A point in a session from which requests are counted.
package struct TrafficMark: Sendable {
  fileprivate let events: Int
  fileprivate let loads: Int
}

extension Snapshot {
  package var trafficMark: TrafficMark { TrafficMark(events: eventCount, loads: load.number) }

  /// The requests since an earlier state of the session.
  package func traffic(since earlier: TrafficMark, withBackground: Bool = false) -> [RequestTally] {
    let sent = world.traffic(since: earlier.events, withBackground: withBackground)
    return (sent + (load.number > earlier.loads ? load.traffic : []))
      .filter(\.request.isDrawn)
  }

  /// The last runs of some command lines.
  package func lastRuns(of lines: [String]) -> [EndedLine] {
    var remaining: [String] = lines
    var found: [EndedLine] = []
    for line in endedLines.reversed() {
      guard let index = remaining.lastIndex(of: line.text) else { continue }
      remaining.remove(at: index)
      found.insert(line, at: 0)
    }
    return found
  }

  /// The requests during the last line that had any.
  package var latestTraffic: [RequestTally] {
    if load.traffic.first?.events.first == eventCount { return load.traffic }
    for line in endedLines.reversed() {
      let found: [RequestTally] = world.traffic(since: line.events.lowerBound, withBackground: true)
        .filter(\.request.isDrawn)
      if !found.isEmpty { return found }
    }
    return []
  }
}

extension SentRequest {
  /// True if the request got no further than a DNS query.
  package var isLookup: Bool {
    stages.failure == .unknownName || stages.failure == .nameServer
      || stages.port == nil && program != "ping" && stages.nameServer != nil
  }

  /// False for programs whose outcome the simulator does not record.
  fileprivate var isDrawn: Bool {
    !["traceroute", "tracepath", "ip"].contains(program)
      && (stages.port != nil || program == "ping" || isLookup)
  }
}
