import Files
import Messages
import Patterns
import Resources
import Simulation
import Store
import Tree

/// The system calls of a program: call the API server, wait, read and write files, print.
///
/// A program may be run many times over the same answers, so everything it learns comes through here.
package struct System: Sendable {
  /// Where it runs; `run(_:in:)` runs another line elsewhere.
  package var context: ProcessContext
  /// The shell's state; kept for the next line typed on the same machine or in the same container.
  package var session: ShellSession
  /// The world as it is now, for what is answered on the spot and kept on the tape.
  var world: World { _read { yield sharedWorld.wrappedValue } }
  var sharedWorld: Shared<World>
  var tape: Tape<Syscall, SyscallResult>
  package let pid: Int
  /// True for the main program of a container.
  let isContainerProgram: Bool
  /// Where standard output and standard error go now.
  package var outputSink = Sink.screen(.output)
  package var errorSink = Sink.screen(.error)
  var buffers: [String] = []
  var captured: [Sink] = []
  var pieces: Pieces
  /// Reported since the previous result.
  var limitations: [Limitation] = []
  /// Left since the previous result.
  var newNotes: [any ClientNote] = []
  /// What the program has stated about its failures in this run.
  package var reasons: [Reason] = []
  package var failure: CommandFailure?
  /// The latest failure that a script has shown and not tested.
  package var untestedFailure: CommandFailure?
  package var listing: DirectoryListing?
  /// The arguments of the command that runs now.
  package var operands: ArraySlice<String> = []
  /// A path that the current command on a node has named and not found.
  package var missingMachinePath: Shared<String>?
  /// The limitation that was reported since the last call: the program has not gone on past it.
  var lastLimitation: Shared<Limitation>?
  /// The readers of the pipes that the program writes to, outermost first.
  package var pipeReaders: [PipeReader] = []
  /// Nil when the run stops at its first unanswered call.
  var lookahead: Lookahead?
  /// The output of the part that is to be done once and runs now; nil outside of such parts.
  var printedInPart: PagedArray<FinishedPart.Printed>?
  /// New changes of files in order; the world makes them when the run stops.
  var writes: [FileChange] = []
  /// The number of file changes in this run, including replayed ones.
  var writeCount: Int = 0
  /// The places at which this run has made new changes.
  var writtenPlaces: [ProcessContext.Place] = []
  /// The world's disks with what this run has changed.
  var disks: Disks
  /// The file tree that was looked at last.
  var seenFiles: SeenFiles?
  /// Disk files that were read in a batch and not used yet, by path.
  var prefetched: [String: SyscallResult] = [:]
  /// The inputs that the previous run parsed, and those that this run has needed so far.
  let earlierInputs: ParsedInputs?
  var parsedInputs: ParsedInputs?
  var diskWalk: DiskWalk?
  /// If set, these files stand in for the real disk, by absolute path.
  var diskCopy: [String: FileNode.Content]?
  var progress: Process.Progress
  /// Signals that were taken, since the world's beginning.
  var signalsTaken: Int
  private(set) var baseSignals: Int
  /// The effort that this run has spent so far.
  package var effort: Effort
  /// The steps of `effort` that earlier results of this run account for.
  var reportedEffort: Int = 0
  /// The moment at which `timeout` ends the command that runs, and whether it has come.
  var deadline: Instant?
  /// Commands that run within others at this point.
  var levels = 0
  /// Programs inside of programs, whose loops are `NestedLoop`s.
  package var depth = 0
  /// The number of nested interactive shells.
  package var conversations = 0
  /// Where the innermost program runs.
  var place: ProcessContext.Place
  /// The container that the program has entered, as it was then. A later run may find it gone.
  var entered: (place: ProcessContext.Place, container: Shared<RuntimeContainer>)?
  /// A container that ended while the program was in it. Every command fails until the program has left it.
  var lostPlace: ProcessContext.Place?
  /// True once the program has waited for the world, which may still be reacting.
  var hasWaited: Bool
  /// True when a command has begun since the previous result.
  var hasBegunCommand: Bool = false
  /// True once the current command has reported a limitation.
  var commandHasNote: Bool = false
  /// True during a preview, which has no effects: a pipe's last command shows output while its first still waits.
  package var isPreview = false
  var isOverdue = false
  /// True after Ctrl-C has ended a line of an interactive shell. Every command fails until its next prompt.
  package var isCancelled: Bool = false
  /// The processes that this program consists of now, outermost first.
  package var running: [RunningProgram] = []
  /// The `while` and `until` loops that the program is in, outermost first.
  package var loops: [RunningLoop] = []
  /// The processes outside the outermost subshell, which are all that the world sees; nil outside subshells.
  package var visibleRunning: [RunningProgram]?
  /// The traps of the program's own shell while it runs a command at another place.
  var outerTraps: StringMap?
  /// The standard input for the next line that is run on another machine or in another container.
  package var standardInput = ""
  fileprivate(set) var checkpoint: (any ProgramState)?
  /// True when this run has made a checkpoint.
  private(set) var hasCheckpointed: Bool = false
  /// True when this run has made the next replay short, so that it needs no `Lookahead`.
  var hasShortTape: Bool = false
  /// The nested loops that were entered since the checkpoint, and the answers that their saved iterations replace.
  var nestedLoopCount: Int = 0
  var skippedAnswers: Int = 0
  private(set) var base = Process.Progress()

  init(_ process: Process, _ world: World) {
    context = process.context
    place = process.context.place
    session = process.session
    sharedWorld = Shared(wrappedValue: world)
    disks = world.files
    pid = process.id
    isContainerProgram = process.role == .container
    earlierInputs = process.parsedInputs
    tape = process.tape
    tape.rewind()
    progress = process.progress
    pieces = Pieces(after: process.progress)
    signalsTaken = process.signalsTaken
    baseSignals = process.signalsTaken
    checkpoint = process.checkpoint
    hasWaited = checkpoint != nil
    effort = Effort(pods: process.peakPodCount)
  }

  mutating func perform(_ call: Syscall) throws(Halt) -> SyscallResult {
    if isPreview || lookahead?.isAbandoned == true { throw .suspended }
    effort.ask()
    lastLimitation = nil
    if case .startTool = call { record(.request) }
    try checkEffort()
    let answer: SyscallResult
    do { answer = try tape.perform(call) } catch { answer = try lookAhead(past: call) }
    if !call.isExternal { hasWaited = true }
    switch answer {
    case .interrupted:
      if let deadline { isOverdue = now() >= deadline }
      if !call.isWait { throw .brokenPipe }
    case .stopped(let status): throw .exit(status, "")
    case .cancelled:
      isCancelled = true
      throw .exit(130, "")
    case .lost(let place):
      lostPlace = place
      throw .killed
    default: break
    }
    return answer
  }

  /// Ends what waits, because nobody reads its output any more; the program goes on behind it.
  package mutating func breakPipe() {
    if tape.pending?.isExternal == false { hasWaited = true }
    tape.settle(.interrupted)
  }

  /// Sends a request and waits for the answer.
  package mutating func request(_ request: Request) throws(Halt) -> Response {
    var request = request
    request.user = request.user == .admin ? context.user : request.user
    guard case .response(let response) = try perform(.request(request)) else {
      preconditionFailure("a request was answered by something else")
    }
    return response
  }

  /// Waits for the next event of a watch; nil when the instant has come first.
  package mutating func nextEvent(
    _ watch: WatchID, until: Instant? = nil, for purpose: WatchPurpose = .condition
  ) throws(Halt) -> WatchEvent? {
    guard case .event(let notice) = try perform(.nextEvent(watch, until: until, purpose)) else {
      return nil
    }
    return notice
  }

  package mutating func sleep(_ time: Milliseconds) throws(Halt) {
    _ = try perform(.sleep(time, isWork: false))
  }

  /// Keeps a processor busy for a while.
  package mutating func work(_ time: Milliseconds) throws(Halt) {
    _ = try perform(.sleep(time, isWork: true))
  }

  /// The time at this point of the program.
  package mutating func now() -> Instant {
    let now = world.now
    guard case .instant(let instant) = tape.perform(at: { .instant(now) }) else {
      preconditionFailure("the clock was answered by something else")
    }
    return instant
  }

  /// The kinds that the API server knows at this point; custom ones come and go.
  package mutating func kinds() -> [any KindType] {
    // A copy of the world would cost more than all the rest: this is called for every object of a line.
    let changes = world.api.discovery.count
    guard case .number(let count) = tape.perform(at: { .number(changes) }) else {
      preconditionFailure("discovery was answered by something else")
    }
    return world.api.kinds(after: count)
  }

  /// The name of the machine, or the pod, that the program runs on.
  package var hostName: String {
    container(at: context.place)?.hostName ?? world.hostName(of: context.place)
  }

  package var address: String? {
    container(at: context.place)?.address ?? world.address(of: context.place)
  }

  /// A file that was written in the world; nil where only the disk may have it.
  package mutating func worldFile(_ path: String) -> String? {
    guard case .file(let node)? = known(path) else { return nil }
    return node.text
  }

  // MARK: Checkpoints

  /// The state to go on from, where the program has left one.
  package mutating func takeCheckpoint() -> (any ProgramState)? { depth == 0 ? checkpoint : nil }

  /// True when a checkpoint here would be valid (no output is being captured for another program) and useful.
  package var canCheckpoint: Bool { captured.isEmpty && depth == 0 && tape.hasUsed }

  /// From here on the program goes on from `state` when it is resumed; earlier answers are dropped.
  package mutating func checkpoint(_ state: any ProgramState) {
    guard canCheckpoint else { return }
    checkpoint = state
    hasCheckpointed = true
    hasShortTape = true
    nestedLoopCount = 0
    skippedAnswers = 0
    hasWaited = true
    tape.forgetUsed()
    baseSignals = signalsTaken
    base = Process.Progress(
      output: pieces.count(.output), error: pieces.count(.error), writes: writeCount)
  }
}
