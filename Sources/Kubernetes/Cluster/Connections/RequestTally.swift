import Machines
import Resources

/// Requests that took the same path and ended in the same way.
package struct RequestTally: Sendable {
  /// A snapshot of a client or server, since it may be gone when a picture is drawn.
  package struct Party: Sendable {
    package let place: Place, pod: Object<Pod>?, container: DockerContainer?
  }

  /// The latest of the requests.
  package var request: SentRequest
  /// The server of each of its `hops`.
  package let servers: [Party?]
  /// For each request, the number of events before it.
  package var events: [Int]

  package var client: Party {
    Party(place: request.place, pod: request.pod, container: request.container)
  }
}

extension SentRequest {
  /// True if both took the same path and ended in the same way.
  package func isLike(_ other: SentRequest) -> Bool {
    server?.place == other.server?.place && stages.name == other.stages.name
      && place == other.place && program == other.program && stages.port == other.stages.port
      && stages.address == other.stages.address && stages.status == other.stages.status
      && stages.failure == other.stages.failure && decision?.host == other.decision?.host
      && decision?.path == other.decision?.path && endpoint == other.endpoint
      && exitStatus == other.exitStatus
      && upstream.elementsEqual(other.upstream) { $0.isLike($1) }
  }
}

extension World {
  /// Counts a request that has ended. Probes, hooks and API clients are left out.
  mutating func tally(_ sent: SentRequest) {
    let role: Process.Role = sent.process.map { processes[$0].role } ?? .typed
    guard role == .typed || role == .job || role == .container, sent.program != Dialer.tool.name
    else { return }
    let isTyped: Bool = role == .typed
    let list: Int = isTyped ? 1 : 0
    let maxTallies: Int = isTyped ? 256 : 32
    let keptEventCount: Int = isTyped ? 10_000 : 1_000
    if let index = requests.tallies[list].lastIndex(where: { $0.request.isLike(sent) }) {
      var tally: RequestTally = requests.tallies[list].remove(at: index)
      if tally.events.count == 2 * keptEventCount { tally.events.removeFirst(keptEventCount) }
      tally.events.append(sent.event)
      tally.request = sent
      return requests.tallies[list].append(tally)
    }
    if requests.tallies[list].count == maxTallies { requests.tallies[list].removeFirst() }
    requests.tallies[list].append(newTally(of: sent))
  }

  package func newTally(of sent: SentRequest) -> RequestTally {
    let servers: [RequestTally.Party?] = sent.hops.map { hop in
      guard let place = hop.server?.place else { return nil }
      return RequestTally.Party(
        place: place, pod: container(at: place)?.pod, container: dockerContainer(at: place))
    }
    return RequestTally(request: sent, servers: servers, events: [sent.event])
  }

  /// The finished requests that began after the first `event` events, earliest first.
  ///
  /// - Parameter withBackground: true to include those of containers and jobs that started earlier.
  package func traffic(since event: Int, withBackground: Bool = false) -> [RequestTally] {
    let untyped: [RequestTally] = requests.tallies[0].filter { tally in
      let start: Int? = tally.request.process.flatMap(process)?.startedBy.flatMap(journal.number)
      return withBackground || (start ?? tally.events[0]) >= event
    }
    return (untyped + requests.tallies[1]).filter { $0.request.event >= event }
      .map { (tally: RequestTally) -> RequestTally in
        let isServed: Bool = tally.request.hops.allSatisfy { $0.server != nil }
        return RequestTally(
          request: isServed ? tally.request : withDrop(tally.request), servers: tally.servers,
          events: tally.events.filter { $0 >= event })
      }
      .sorted { $0.events[0] < $1.events[0] }
  }
}
