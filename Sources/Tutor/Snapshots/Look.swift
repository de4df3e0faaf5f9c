import Cluster
import Narration
import Resources
import Simulation
import Timeline

/// A line tried on a still copy of the world, where nothing happens but what the line itself does.
///
/// A line that comes to its end there without having changed, sent, started or waited for anything has only looked: what it
/// printed is shown, and the copy is forgotten together with the time that it took. Any other line is run again, for real.
package struct Look: Sendable {
  package enum State: Sendable {
    /// The line has finished and was read-only.
    case seen
    case wantsFile(String)
    /// The line is not read-only.
    case acts
  }

  /// The time limit for a read-only program; a program that is slower on purpose costs model time.
  private static let longest = Milliseconds.seconds(30)
  /// The most reads of a line that may wait in vain; their time does not count.
  private static let mostTimeouts = 20
  private static let mostEvents = 50_000

  package let line: String
  package let context: ProcessContext
  @Shared private var beginning: World
  private var sharedWorld: Shared<World>
  /// `@Shared`'s getter would copy the world at each event.
  package private(set) var world: World {
    _read { yield sharedWorld.wrappedValue }
    _modify { yield &sharedWorld.wrappedValue }
  }
  private var pid: Int
  /// The instants at which reads of the line have timed out.
  private var timeouts: [Instant] = []
  private var marks: World.Marks
  /// The files of the disk that the line has read so far.
  package private(set) var files: [DiskFile] = []

  package init(_ line: String, _ context: ProcessContext, in world: World) {
    self.line = line
    self.context = context
    beginning = world
    var copy = world
    copy.standStill()
    marks = copy.marks
    pid = copy.start(Process(line: line, context: context))
    sharedWorld = Shared(wrappedValue: copy)
  }

  /// Runs the line until it is clear whether it is read-only.
  package mutating func run() -> State {
    for _ in 0..<Self.mostEvents {
      if world.network != nil, beginning.network == nil { return again() }
      guard world.marks == marks, let process = world.process(pid) else { return .acts }
      guard process.isRunning else {
        // Any event that is still due was caused by the line.
        return world.isSettled && (timeouts.isEmpty || staysSilent) ? .seen : .acts
      }
      if let path = process.wantedFile {
        guard let file = files.first(where: { $0.path == path }) else { return .wantsFile(path) }
        world.supply(file)
        continue
      }
      if process.wantedEdit != nil || process.inputPrompt != nil || process.isSleeping {
        return .acts
      }
      guard world.queue.nextForegroundInstant != nil, let entry = world.step() else { return .acts }
      if isTimeoutOfRead(entry), timeouts.count < Self.mostTimeouts { timeouts.append(world.now) }
      if world.now > (timeouts.last ?? beginning.now) + Self.longest { return .acts }
    }
    return .acts
  }

  private func isTimeoutOfRead(_ entry: JournalEntry) -> Bool {
    guard case .wake(_, .giveUp) = entry.signal.body, let cause = entry.cause,
      case .request(let request, _)? = world.journal[cause]?.signal.body
    else { return false }
    return request.verb == .get || request.verb == .list
  }

  /// True when the store would not have come back during the wait, had time run on: not even a lease is renewed.
  private var staysSilent: Bool {
    var later = beginning
    later.run(until: world.now)
    return later.api.store.revision == beginning.api.store.revision
  }

  package mutating func supply(_ file: DiskFile) { files.append(file) }

  /// Retries with the machines' network built: it is built on first use, which does not count as an effect of the line.
  private mutating func again() -> State {
    var whole = beginning
    whole.materialiseNetwork()
    let files = files
    self = Look(line, context, in: whole)
    self.files = files
    return run()
  }

  /// The line's output, in order.
  package var pieces: [PrintedText] {
    world.process(pid)?.output.map { PrintedText($0.text, isError: $0.stream == .error) } ?? []
  }
  package var exitStatus: Int32 { world.process(pid)?.exitStatus ?? 0 }

  package func ended(at place: TimelinePosition) -> EndedLine? {
    let hasApplied: Bool = (beginning.journal.count..<world.journal.count).prefix(50).contains {
      world.journal[$0]?.applyRequest != nil
    }
    return world.process(pid).map {
      EndedLine(
        process: $0, exit: exitStatus, before: place,
        events: beginning.journal.count..<world.journal.count,
        trial: exitStatus == 0 && !hasApplied
          && world.lastRouteQuery?.event == beginning.lastRouteQuery?.event
          ? nil : sharedWorld)
    }
  }

  /// The shell's state after the line: variables, working folder, exit status.
  package var memory: ShellSession { world.memory(at: context.place) }
}

extension Snapshot {
  /// True when a typed line, retried in the world before it, is read-only: `undo` skips such lines.
  package func onlyLooked(_ line: String, _ context: ProcessContext, in world: World) -> Bool {
    var look = Look(line, context, in: world)
    while true {
      switch look.run() {
      case .seen: return true
      case .acts: return false
      case .wantsFile(let path):
        let file = timeline.file(path) ?? DiskFile(path: path, text: nil, problem: "")
        look.supply(file)
      }
    }
  }
}
