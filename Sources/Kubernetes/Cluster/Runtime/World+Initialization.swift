import Resources
import Simulation

// Servers that initialize before they listen. Their timers are foreground events, so the servers
// are ready by the next prompt.
extension World {
  /// Covers a short retry loop, and a back-off of 10 seconds that began when the server started.
  private static let retryTime: Milliseconds = .seconds(7)

  /// Checks a new server against the memory limit and sets its timers. Returns false if its
  /// container was killed.
  package mutating func admit(_ server: RunningServer, at place: Place, cause: EventID) -> Bool {
    guard enforceMemoryLimit(at: place, cause: cause) else { return false }
    if let end = server.initialization?.end {
      schedule(
        .wake(.container(place), .initialized),
        afterMicroseconds: end.microseconds - now.microseconds, cause: cause)
    }
    if server.server.alarm != nil { scheduleAlarms(at: place, cause: cause) }
    return true
  }

  mutating func finishInitialization(at place: Place, cause: EventID) {
    for (index, server) in servers(at: place).enumerated() {
      // The timer may belong to an earlier run of the container.
      guard let pending = server.initialization, pending.end <= now else { continue }
      runtime.servers[place]?[index].initialization = nil
      runtime.servers[place]?[index].ports = pending.ports
      wireServers(at: place, cause: cause)
      if let pid = server.process {
        appendOutput(pending.log, of: pid)
      } else {
        log(pending.log, at: place)
      }
      let probe: Probe? = container(at: place)?.spec.readinessProbe
      let untilReady: Int64 =
        probe.map { Int64($0.periodSeconds) * Int64($0.successThreshold) } ?? 0
      let delay: Milliseconds = max(Self.retryTime, .seconds(min(untilReady + 1, 40)))
      // This timer only keeps the world unsettled while clients retry and probes pass.
      schedule(
        .wake(.container(place), .retriesDue), afterMicroseconds: delay.count * 1000, cause: cause)
    }
  }
}
