import Simulation

// The programs that run now. The list of all that ever ran grows with the session, so nobody goes over that one.
extension World {
  /// The programs that were started at a place, by their numbers.
  func programs(of place: ProcessContext.Place) -> [Int] {
    withMain(of: place, guests.filter { processes[$0].context.place == place })
  }

  /// The programs that are at work at a place; `kubectl exec` is one of the container that it went into.
  func programs(at place: ProcessContext.Place) -> [Int] {
    withMain(of: place, guests.filter { processes[$0].place == place })
  }

  /// The programs that were started at a place, and those that are at work there.
  func everyProgram(of place: ProcessContext.Place) -> [Int] {
    withMain(
      of: place,
      guests.filter { pid in
        processes[pid].context.place == place
          || processes[pid].running.contains { $0.place == place }
      })
  }

  private func withMain(of place: ProcessContext.Place, _ others: [Int]) -> [Int] {
    guard let main = runtime.mainProcesses[place], processes[main].isRunning else { return others }
    return (others + [main]).sorted()
  }

  mutating func noteStart(of pid: Int) {
    if processes[pid].role != .container { guests.append(pid) }
  }

  mutating func noteEnd(of pid: Int) {
    // Numbers only grow, so the list is in their order.
    var (low, high) = (0, guests.count)
    while low < high {
      let middle = (low + high) / 2
      if guests[middle] < pid { low = middle + 1 } else { high = middle }
    }
    if low < guests.count, guests[low] == pid { guests.remove(at: low) }
  }

  /// As many programs as a machine of this size lets run at a time.
  var canFork: Bool { guests.count < 1_000 }
}

/// The pace of programs that start others without a pause: the first ones start at once, and then one a turn. So neither a
/// fork bomb nor an endless loop can hold the clock at one moment for ever.
struct StartPace: Hashable, Sendable {
  static let forks = StartPace(turn: 10_000, atOnce: 500)
  /// For programs of the machine that a container's program starts, such as `curl`.
  static let tools = StartPace(turn: 100_000, atOnce: 200)

  /// In microseconds, as all times here.
  private let turn: Int64
  private let atOnce: Int64
  /// The moment by which the machine has caught up.
  private var busyUntil: Int64 = 0
  /// How long the latest start had to wait.
  private var delay: Int64 = 0

  private init(turn: Int64, atOnce: Int64) { (self.turn, self.atOnce) = (turn, atOnce) }

  /// Counts one more start, and gives the time that it waits.
  mutating func delay(at now: Instant) -> Int64 {
    busyUntil = max(busyUntil, now.microseconds) + turn
    delay = max(0, busyUntil - now.microseconds - turn * atOnce)
    return delay
  }

  /// How many small requests the latest start stands for: a real machine would have made them while it waited.
  var weight: Int64 { 1 + delay / 12_000 }
}
