import Cluster
import Resources
import Simulation

/// The world's clock and counters at the moment when a line was submitted.
struct LineStart: Sendable {
  var at = Instant.zero
  var events = 0
  var totalEffort = 0

  init() {}

  init(_ world: World) {
    at = world.now
    events = world.journal.count
    totalEffort = world.totalEffort
  }
}

// The budget of one line. It is counted in the model, so that a line ends at the same point in every replay.
extension Console {
  private static let mostEvents = 10_000_000
  /// The limit on program steps, about a second's worth. A line may list all pods once for each pod.
  private var effortLimit: Int {
    let pods = timeline.world.api.store.tables[Catalog.pods].count
    return 20_000_000 + 100 * pods * pods
  }

  /// Work after which `advance` comes back, whatever it was asked for: Ctrl-C is taken between two calls.
  static let slice = 500_000

  /// Ends the foreground program when it has used up the line's budget; returns true if it did.
  mutating func endOverdue(_ pid: Int) -> Bool {
    let time = timeline.world.now - lineStart.at
    let events = timeline.world.journal.count - lineStart.events
    guard
      time > longestLine || events > Self.mostEvents
        || timeline.world.totalEffort - lineStart.totalEffort > effortLimit
    else { return false }
    timeline.inject(.interrupt(process: pid))
    take(pid)
    let seconds = time.count / 1000
    say(
      Outcome(
        err: Text(
          "This line was ended: it has taken \(seconds) seconds of the model's time and \(events) events, and was not done. What it did so far stays; a line that ends by itself (a number of rounds, a timeout) goes further.\n",
          "此行已终止：它用了模型时间 \(seconds) 秒、\(events) 个事件仍未结束。已完成的部分保留；能自行结束的命令（限定次数或超时）可以走得更远。\n"
        )[language], exit: 124))
    activity = .idle
    return true
  }
}
