import Simulation
import Wire

/// A fabric with its own event queue and clock. Tests use it, and so do traces and diagnoses, which
/// run a probe on a copy of the network.
package struct Lab: Sendable {
  package var fabric: Fabric
  package private(set) var queue = EventQueue<FabricSignal>()
  package var isRecording = false
  package var frames: [FrameObservation] = []
  package var drops: [DropObservation] = []
  /// For each of `frames`, a snapshot of the fabric after the signal that produced the frame.
  package private(set) var scenes: [Fabric] = []
  /// True to fill `scenes`, so that the learner can inspect each step of a trace.
  var keepsScenes = false
  package private(set) var answers: [(token: UInt64, answer: HostAnswer)] = []
  /// The number of queued signals that are not deadlines.
  private var pendingWork = 0

  package init(_ fabric: Fabric, at instant: Instant = .zero) {
    self.fabric = fabric
    queue.advance(to: instant)
  }

  package var now: Instant { queue.now }

  /// A command's output and exit status.
  package struct Result: Hashable, Sendable {
    package let output: HostOutput
    package let status: Int32
    package var text: String { output.text }
    package var errors: String { output.errors }
  }

  /// Runs an action on the fabric at the current time, and schedules the resulting signals.
  @discardableResult
  package mutating func perform<Result>(_ action: (inout Fabric) -> Result) -> Result {
    var out = FabricOutput(observesFrames: isRecording)
    let result = fabric.within(queue.now, &out, action)
    take(&out)
    return result
  }

  /// Handles the earliest signal; false when there is none.
  @discardableResult
  package mutating func step() -> Bool {
    guard let event = queue.next() else { return false }
    if !event.signal.isDeadline { pendingWork -= 1 }
    var out = FabricOutput(observesFrames: isRecording)
    fabric.handle(event.signal, at: queue.now, out: &out)
    take(&out)
    return true
  }

  /// Schedules signals, such as those that the fabric produced before this lab was created.
  package mutating func take(_ scheduled: [(signal: FabricSignal, after: Int64)]) {
    for (signal, delay) in scheduled {
      if !signal.isDeadline { pendingWork += 1 }
      queue.schedule(signal, at: queue.now.after(microseconds: delay), cause: nil)
    }
  }

  private mutating func take(_ out: inout FabricOutput) {
    take(out.scheduled)
    if isRecording {
      frames += out.frames
      if keepsScenes { scenes += out.frames.map { _ in fabric } }
      drops += out.drops
    }
    answers += out.answers
  }

  /// Handles signals until only deadlines remain, for at most one simulated minute.
  package mutating func settle() {
    let limit = queue.now.after(microseconds: 60_000_000)
    while pendingWork > 0, let next = queue.agenda.first?.at, next <= limit { step() }
  }

  package mutating func sleep(microseconds: Int64) {
    let end = queue.now.after(microseconds: microseconds)
    while let next = queue.nextInstant, next <= end { step() }
    queue.advance(to: end)
  }

  /// Runs a command to completion, and then lets the network settle.
  package mutating func run(
    on host: String, _ arguments: [String], input: String = ""
  ) -> Result {
    guard let space = fabric.namespace(named: host) else {
      return Result(output: HostOutput(), status: 255)
    }
    return run(in: space, arguments, input: input)
  }

  package mutating func run(
    in space: NamespaceID, _ arguments: [String], input: String = ""
  ) -> Result {
    guard let name = arguments.first else { return Result(output: HostOutput(), status: 0) }
    guard let tool = HostTools.find(name) else {
      var output = HostOutput()
      output.add("sh: 1: \(name): not found\n", isError: true)
      return Result(output: output, status: 127)
    }
    let id = perform { fabric in
      fabric.start(tool, arguments: arguments, input: input, in: space)
    }
    while fabric.processes[id.number]?.exitStatus == nil, step() {}
    let process = fabric.processes[id.number]
    perform { $0.reap(id) }
    settle()
    return Result(output: process?.output ?? HostOutput(), status: process?.exitStatus ?? 255)
  }
}
