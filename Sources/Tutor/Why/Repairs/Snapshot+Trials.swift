import Cluster
import Simulation
import Snapshots
import Timeline

// Runs a copy of the session forward, to test a repair instead of assuming it.
extension Snapshot {
  private static let maxTrialEvents: Int = 4_000
  private static let maxTrialSteps: Int = 200_000

  /// Runs a line again on this copy. Returns nil if it needs input or exceeds the trial limits.
  mutating func retry(_ line: EndedLine) -> EndedLine? {
    guard !line.process.isRunning, line.events.count < Self.maxTrialEvents else { return nil }
    let before: TimelinePosition = timeline.position
    let effort: Int = world.totalEffort
    guard let pid = timeline.inject(.line(line.text, line.process.context)) else { return nil }
    for _ in 0..<Self.maxTrialEvents {
      guard let process = world.process(pid), process.awaitedEdit == nil,
        process.inputPrompt == nil, world.totalEffort - effort < Self.maxTrialSteps
      else { return nil }
      guard process.isRunning else {
        return EndedLine(
          process: process, exit: process.exitStatus ?? 0, before: before,
          events: before.events..<eventCount, trial: nil)
      }
      if let path = process.awaitedFile {
        timeline.inject(.file(timeline.file(path) ?? DiskFile(path: path, text: nil, problem: "")))
      } else if timeline.step() == nil {
        return nil
      }
    }
    return nil
  }

  /// Returns a copy in which `time` has passed, or less if the trial limits are reached first.
  func later(by time: Milliseconds) -> Snapshot {
    var future: Snapshot = self
    let end: Instant = world.now + time
    let effort: Int = world.totalEffort
    // After a rewind, this injection starts a new branch, so lines typed later are not replayed.
    future.timeline.inject(.advance(to: world.now))
    func proceeds(_ world: World) -> Bool {
      world.now < end && world.totalEffort - effort < Self.maxTrialSteps
    }
    var remaining: Int = Self.maxTrialEvents
    while remaining > 0, proceeds(future.world),
      let events = future.timeline.run(atMost: remaining, while: { proceeds($1) })
    {
      remaining -= max(1, events.count)
    }
    return future
  }
}
