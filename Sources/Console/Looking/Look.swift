import Cluster
import Simulation

/// A line tried on a still copy of the world, where nothing happens but what the line itself does.
///
/// A line that comes to its end there without having changed, sent, started or waited for anything has only looked: what it
/// printed is shown, and the copy is forgotten together with the time that it took. Any other line is run again, for real.
struct Look: Sendable {
  enum State: Sendable {
    /// The line has finished and was read-only.
    case seen
    case wantsFile(String)
    /// The line is not read-only.
    case acts
  }

  /// The time limit for a read-only program; a program that is slower on purpose costs model time.
  private static let longest = Milliseconds.seconds(30)
  private static let mostEvents = 50_000

  let line: String
  let context: ProcessContext
  private let beginning: World
  private(set) var world: World
  private var pid: Int
  private var marks: World.Marks
  /// The files of the disk that the line has read so far.
  private(set) var files: [DiskFile] = []

  init(_ line: String, _ context: ProcessContext, in world: World) {
    self.line = line
    self.context = context
    beginning = world
    var copy = world
    copy.standStill()
    marks = copy.marks
    pid = copy.start(Process(line: line, context: context))
    self.world = copy
  }

  /// Runs the line until it is clear whether it is read-only.
  mutating func run() -> State {
    let latest = beginning.now + Self.longest
    for _ in 0..<Self.mostEvents {
      if world.network != nil, beginning.network == nil { return again() }
      guard world.marks == marks, let process = world.process(pid) else { return .acts }
      guard process.isRunning else {
        // Any event that is still due was caused by the line.
        return world.isSettled ? .seen : .acts
      }
      if let path = process.wantedFile {
        guard let file = files.first(where: { $0.path == path }) else { return .wantsFile(path) }
        world.supply(file: path, file.text, problem: file.problem)
        continue
      }
      if process.wantedEdit != nil || process.inputPrompt != nil || process.isSleeping {
        return .acts
      }
      guard let next = world.queue.nextForegroundInstant, next <= latest else { return .acts }
      world.step()
    }
    return .acts
  }

  mutating func supply(_ file: DiskFile) { files.append(file) }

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
  var pieces: [(isError: Bool, text: String)] {
    world.process(pid)?.output.map { ($0.stream == .error, $0.text) } ?? []
  }
  var exitStatus: Int32 { world.process(pid)?.exitStatus ?? 0 }
  /// The shell's state after the line: variables, working folder, exit status.
  var memory: ShellSession { world.memory(at: context.place) }
}

/// A file of the disk as a program was given it; no text where there is none, with the system's reason.
struct DiskFile: Hashable, Sendable {
  let path: String
  let text: String?
  let problem: String
}
