import Simulation

/// Why a run ended: the world settled, the run reached its target, or it hit a time or event limit.
package enum RunEnd: Hashable, Sendable {
  case settled, reached, limit
}

extension World {
  /// Steps until only background events are pending, or until a limit is reached.
  ///
  /// If the next foreground event is later than `time` from now, the run ends immediately, and the
  /// clock stays at the last handled event.
  @discardableResult
  package mutating func settle(
    within time: Milliseconds = .seconds(60), eventLimit: Int = 50_000_000
  ) -> RunEnd {
    let latest = now + time
    var eventsLeft = eventLimit
    while let next = queue.nextForegroundInstant {
      guard next <= latest, eventsLeft > 0 else { return .limit }
      advance()
      eventsLeft -= 1
    }
    return .settled
  }

  /// Handles all events up to an instant, and sets the clock to it.
  package mutating func run(until instant: Instant) {
    while let next = queue.nextInstant, next <= instant { advance() }
    queue.advance(to: instant)
  }
}
