import Cluster
import Simulation

/// The point at which a line was ended for its work. A replay ends the line there, whatever that work costs now.
package enum Cutoff: Hashable, Sendable {
  /// Counted from the start of the line.
  case line(seconds: Int64, events: Int)
  /// Counted from the start of a polling loop, as 0.8.0 reported it.
  case loop(source: String, seconds: Int64)
  /// One run of the program reached its own limit, at a time that was not reported. The replay reaches it in the same way.
  case runLimit

  /// Within the recorded second, the work decides.
  func isReached(by pid: Int, from start: LineStart, in world: World) -> Bool {
    switch self {
    case .runLimit: return false
    case .line(let seconds, let events):
      return ((world.now - start.at).count / 1000, world.journal.count - start.events) >= (
        seconds, events
      )
    case .loop(let source, let seconds):
      guard let poller = world.poller(for: pid),
        let poll = world.processes[poller].poll?.wrappedValue,
        poll.source == source
      else { return false }
      let elapsed: Int64 = (world.now - poll.start).count / 1000
      return elapsed > seconds || elapsed == seconds && start.isOverPollingLimit(pid, in: world)
    }
  }
}
