import Cluster
import Simulation
import Timeline

// Advances the world between lines, while the prompt waits for input.
extension Console {
  /// Handles up to `limit` events that are due by `instant`, and returns their number. If that is below the limit, no
  /// more are due and the clock has moved to `instant`.
  @discardableResult
  package mutating func run(toward instant: Instant, atMost limit: Int) -> Int {
    let isDue: (World) -> Bool = { $0.queue.nextInstant.map { $0 <= instant } ?? false }
    var count: Int = 0
    while count < limit, isDue(world),
      let events = timeline.run(atMost: limit - count, while: { isDue($1) })
    {
      count += events.count
    }
    if count < limit, world.now < instant { timeline.inject(.advance(to: instant)) }
    return count
  }

  /// Takes the output that background jobs and open shells have printed since the last line.
  package mutating func takeBackgroundOutput() { collectBackgroundOutput() }

  /// Ends all SSH sessions and interactive programs, as closing the terminal would.
  package mutating func closeShells() {
    returnHome()
    while let pid = timeline.world.reader {
      timeline.inject(.interrupt(process: pid))
      if timeline.world.reader == pid { return }
    }
  }
}
