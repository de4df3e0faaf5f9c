import Cluster
import Narration
import Resources
import Simulation
import Timeline

/// A trial run that finds out whether a command line is read-only.
///
/// The line runs on a copy of the world whose pending events are dropped, so only the line's own
/// effects happen. If it finishes without changing, sending, starting or waiting for anything, it
/// is read-only: the caller shows its output, and discards the copy with the simulated time that it
/// took. Any other line is run again on the real world.
package struct ReadOnlyTrial: Sendable {
  package enum State: Sendable {
    /// The line has finished and was read-only.
    case readOnly
    /// The line needs a disk file. Call `supply`, and then `run` again.
    case wantsFile(String)
    /// The line is not read-only.
    case hasSideEffects
  }

  /// The simulated time limit for a read-only line. A slower program is run for real, so that its
  /// time passes.
  private static let timeLimit = Milliseconds.seconds(30)
  /// The limit on read requests that may time out. The time that they wait does not count.
  private static let timeoutLimit = 20
  private static let eventLimit = 50_000

  package let line: String
  package let context: ProcessContext
  @Shared private var originalWorld: World
  private var sharedWorld: Shared<World>
  /// Accessed in place, because `@Shared`'s getter would copy the world at each event.
  package private(set) var world: World {
    _read { yield sharedWorld.wrappedValue }
    _modify { yield &sharedWorld.wrappedValue }
  }
  private var pid: Int
  /// The times at which the line's read requests timed out.
  private var timeouts: [Instant] = []
  /// The world's side-effect counters before the line. Any change means that the line is not
  /// read-only.
  private var marks: World.Marks
  /// The disk files that the line has read so far.
  package private(set) var files: [DiskFile] = []

  package init(_ line: String, _ context: ProcessContext, in world: World) {
    self.line = line
    self.context = context
    originalWorld = world
    var copy = world
    copy.dropPendingEvents()
    marks = copy.marks
    pid = copy.start(Process(line: line, context: context))
    sharedWorld = Shared(wrappedValue: copy)
  }

  /// Runs the line until it is clear whether it is read-only.
  package mutating func run() -> State {
    for _ in 0..<Self.eventLimit {
      if world.network != nil, originalWorld.network == nil { return retryWithNetwork() }
      guard world.marks == marks, let process = world.process(pid) else { return .hasSideEffects }
      guard process.isRunning else {
        // Any event that is still due was caused by the line.
        return world.isSettled && (timeouts.isEmpty || storeStaysUnchanged)
          ? .readOnly : .hasSideEffects
      }
      if let path = process.awaitedFile {
        guard let file = files.first(where: { $0.path == path }) else { return .wantsFile(path) }
        world.supply(file)
        continue
      }
      if process.awaitedEdit != nil || process.inputPrompt != nil || process.isSleeping {
        return .hasSideEffects
      }
      guard world.queue.nextForegroundInstant != nil, let entry = world.step() else {
        return .hasSideEffects
      }
      if isTimeoutOfRead(entry), timeouts.count < Self.timeoutLimit { timeouts.append(world.now) }
      if world.now > (timeouts.last ?? originalWorld.now) + Self.timeLimit {
        return .hasSideEffects
      }
    }
    return .hasSideEffects
  }

  private func isTimeoutOfRead(_ entry: JournalEntry) -> Bool {
    guard case .wake(_, .giveUp) = entry.signal.body, let cause = entry.cause,
      case .request(let request, _)? = world.journal[cause]?.signal.body
    else { return false }
    return request.verb == .get || request.verb == .list
  }

  /// True if the real world would not have written to the store during the line's timeouts, not
  /// even to renew a lease. Otherwise the store would have recovered while the line waited.
  private var storeStaysUnchanged: Bool {
    var later = originalWorld
    later.run(until: world.now)
    return later.api.store.revision == originalWorld.api.store.revision
  }

  package mutating func supply(_ file: DiskFile) { files.append(file) }

  /// Starts over with the machines' network built. The network is built on first use, and that must
  /// not count as a side effect of the line.
  private mutating func retryWithNetwork() -> State {
    var withNetwork = originalWorld
    withNetwork.materializeNetwork()
    let files = files
    self = ReadOnlyTrial(line, context, in: withNetwork)
    self.files = files
    return run()
  }

  /// The line's output, in order.
  package var pieces: [PrintedText] {
    world.process(pid)?.output.map { PrintedText($0.text, isError: $0.stream == .error) } ?? []
  }
  package var exitStatus: Int32 { world.process(pid)?.exitStatus ?? 0 }

  /// The finished line, for `why`. It keeps the trial world only if `why` may need its journal.
  package func ended(at position: TimelinePosition) -> EndedLine? {
    let hasApplied: Bool = (originalWorld.journal.count..<world.journal.count).prefix(50).contains {
      world.journal[$0]?.applyRequest != nil
    }
    return world.process(pid).map {
      EndedLine(
        process: $0, exit: exitStatus, before: position,
        events: originalWorld.journal.count..<world.journal.count,
        trial: exitStatus == 0 && !hasApplied
          && world.lastRouteQuery?.event == originalWorld.lastRouteQuery?.event
          ? nil : sharedWorld)
    }
  }

  /// The shell's state after the line: variables, working folder, exit status.
  package var shellSession: ShellSession { world.shellSession(at: context.place) }
}

extension Snapshot {
  /// True if a typed line is read-only when it is retried in the world that preceded it. `undo`
  /// skips such lines.
  package func isReadOnly(_ line: String, _ context: ProcessContext, in world: World) -> Bool {
    var look = ReadOnlyTrial(line, context, in: world)
    while true {
      switch look.run() {
      case .readOnly: return true
      case .hasSideEffects: return false
      case .wantsFile(let path):
        let file = timeline.file(path) ?? DiskFile(path: path, text: nil, problem: "")
        look.supply(file)
      }
    }
  }
}
