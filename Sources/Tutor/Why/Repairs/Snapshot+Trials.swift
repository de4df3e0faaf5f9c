import Cluster
import Simulation
import Snapshots
import Timeline

// Runs a copy of the session forward, to test a repair instead of assuming it.
extension Snapshot {
  private static let mostTrialEvents: Int = 4_000
  private static let mostTrialSteps: Int = 200_000

  /// Runs a line again on this copy. Nil if it needs input or does not end within the limits.
  mutating func retry(_ line: EndedLine) -> EndedLine? {
    guard !line.process.isRunning, line.events.count < Self.mostTrialEvents else { return nil }
    let before: TimelinePosition = timeline.place
    let effort: Int = world.totalEffort
    guard let pid = timeline.inject(.line(line.text, line.process.context)) else { return nil }
    for _ in 0..<Self.mostTrialEvents {
      guard let process = world.process(pid), process.wantedEdit == nil,
        process.inputPrompt == nil, world.totalEffort - effort < Self.mostTrialSteps
      else { return nil }
      guard process.isRunning else {
        return EndedLine(
          process: process, exit: process.exitStatus ?? 0, before: before,
          events: before.events..<eventCount, trial: nil)
      }
      if let path = process.wantedFile {
        timeline.inject(.file(timeline.file(path) ?? DiskFile(path: path, text: nil, problem: "")))
      } else if timeline.step() == nil {
        return nil
      }
    }
    return nil
  }

  /// A copy in which time has passed, or as much of it as the limits allow.
  func later(by time: Milliseconds) -> Snapshot {
    var future: Snapshot = self
    let end: Instant = world.now + time
    let effort: Int = world.totalEffort
    // In the past, an injection starts a branch, so that the lines typed later do not run.
    future.timeline.inject(.advance(to: world.now))
    func proceeds(_ world: World) -> Bool {
      world.now < end && world.totalEffort - effort < Self.mostTrialSteps
    }
    var left: Int = Self.mostTrialEvents
    while left > 0, proceeds(future.world),
      let events = future.timeline.run(atMost: left, while: { proceeds($1) })
    {
      left -= max(1, events.count)
    }
    return future
  }
}
