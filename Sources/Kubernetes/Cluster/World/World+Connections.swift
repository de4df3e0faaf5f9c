import Simulation

// What happens to watches and to messages in flight when a connection to the API server breaks or changes speed.
extension World {
  /// Closes the watches of the components on nodes that were just cut off. They learn of it in `resumeConnections`.
  mutating func endWatches(on nodes: [String]) {
    var clients: [Component] = nodes.flatMap { [.kubelet($0), .flanneld($0)] }
    clients += podControllers.filter { nodes.contains($0.home.place.machineName) }.map(\.component)
    for client in clients {
      for kind in api.watches.kinds(of: client) {
        faults.undelivered.append((client, .wake(client, .watchEnded(kind: kind))))
      }
      api.watches.closeAll(of: client)
    }
  }

  /// Delivers the queued messages of clients that are reachable again.
  mutating func resumeConnections() {
    let waiting: [(client: Component, message: EventPayload.Body)] = faults.undelivered
    faults.undelivered = waiting.filter { isCutOff($0.client) }
    for (client, message) in waiting where !isCutOff(client) { schedule(message, cause: nil) }
  }

  /// Drops the watches and waiting requests of a client that has exited, so that its successor gets none of them.
  mutating func closeConnection(of client: Component) {
    api.watches.closeAll(of: client)
    storeAccess.drop(requestsOf: client)
    faults.undelivered.removeAll { $0.client == client }
  }

  /// Ends the commands that print a watch, because the API server has exited. Commands that wait
  /// for a condition keep waiting.
  mutating func endWatchStreams(cause: EventID?) {
    for pid in activeProcessIDs {
      guard case .nextEvent(_, _, .changes)? = processes[pid].tape.pending else { continue }
      closeWatches(of: pid)
      processes[pid].tape.resolve(.timeout)
      schedule(.resume(pid), cause: cause)
    }
  }

  /// Delivers a slow component's in-flight messages immediately. A connection preserves order, so
  /// later messages with a shorter delay must not overtake them.
  mutating func flushMessages(from sender: Component) {
    func client(of signal: EventPayload) -> Component? {
      switch signal.body {
      case .request(let request, _) where request.client == sender: sender
      case .response(_, let client, _) where sender == .apiServer: client
      case .watchEvent(_, let client) where sender == .apiServer: client
      default: nil
      }
    }
    let pending: [Event<EventPayload>] = queue.upcoming(limit: .max)
    queue.cancel { client(of: $0) != nil }
    for event in pending {
      guard let client = client(of: event.signal), !faults.hasEnded(client, since: event.id) else {
        continue
      }
      schedule(event.signal.body, cause: event.cause, background: event.signal.isBackground)
    }
  }
}
