import Files
import Messages
import Patterns
import Resources
import Simulation
import Store
import Tree

/// The system calls of a simulated program, and the state of one run of that program.
///
/// A program, such as kubectl or sh, is sequential code with no thread or stack of its own. Its
/// state is its arguments plus a *tape*, the list of results that its calls have received, so it
/// can be copied, rewound or stopped at any point. To resume it, the world creates a new `System`
/// and runs the program again from the beginning. Each call that has a result on the tape returns
/// at once, and the first call without one throws `Halt.suspended`. A program that sends two
/// requests therefore runs three times. `Lookahead` and `NestedLoop` explain how long programs
/// avoid quadratic cost.
///
/// Every program must follow these rules:
/// - Get all information through `System`, including the time. Given the same tape, a run must make
///   the same calls. To read `world`, use `tape.perform(at:)`, which records the value.
/// - Let `Halt.suspended` propagate. `System` recognizes the output and file writes of earlier runs
///   and does not repeat them.
/// - Parse input with `parsed`, which reuses the result of the previous run.
/// - Do not rely on stack unwinding, because a program that looks ahead waits without throwing. If
///   a `defer` or `catch` around a call changes `System`, declare that change before the call, as
///   the users of `visibleRunning` and `pipeReaders` do.
///
/// A whole line or script is one process. To end a single command in it, the world completes the
/// command's pending call with `.stopped`, or with `.lost` if the command's container is gone.
/// Before the console stops a waiting command, it runs a copy of the world forward to see whether
/// the command would end by itself.
///
/// On the workstation, a path that the simulation lacks is read from the learner's *real disk*:
/// - A program cannot look ahead past such a read, so use `prefetch` to read many files with a
///   single wait.
/// - To get only names and sizes, use `survey`, which puts no file contents in the transcript.
/// - Read a folder inside `traversing`, which tells the read policy why the files are needed.
/// - A copied disk file becomes a `DeferredFile`, whose contents enter the transcript only when
///   `FileNode.bytes` or `find` reads them. Code that only copies, measures or compares files must
///   therefore use `content`, or a `FileNode`'s `size`, `isFile` or `fingerprint`. A `DeferredFile`
///   is the only mutable object that copies of a world share. Replay stays deterministic because
///   every read returns the same result as the first.
///
/// The extensions, by group:
/// - Replay: `+Effort`, `+Deadline`, `+Iterations`, `+Parts`, `Lookahead`, `ParsedInputs`
/// - Streams: `+Output`, `+Typing`, `+PipedInput`, `+Editing`, `PipeReader`, `EndlessText`
/// - Files: `+Files` (reading), `+FileWriting`, `+Trees`, and, for the real disk, `+Survey`,
///   `+Prefetch` and `DiskTraversal`
/// - Processes and machines: `+Programs`, `+Processes`, `+Servers`, `+Machines`, `+Accounts`
/// - Records for `why`: `+Reasons`, `CommandFailure`, `ClientNote`
/// - Calls for one client or area: the folders `Docker`, `ControlPlane`, `Installation`, `Runtime`,
///   `HTTP`, `Internet` and `Usage`
package struct System: Sendable {
  /// The place and user of the current command. `within` and `run(_:in:)` switch to another
  /// context.
  package var context: ProcessContext
  /// The shell's state; kept for the next line typed on the same machine or in the same container.
  package var session: ShellSession
  /// The current world. It differs between replays, so record on the tape whatever is read from it.
  var world: World { _read { yield sharedWorld.wrappedValue } }
  var sharedWorld: Shared<World>
  var tape: Tape<Syscall, SyscallResult>
  package let pid: Int
  /// True for the main program of a container.
  let isContainerProgram: Bool
  /// Where standard output and standard error go now.
  package var outputSink = Sink.screen(.output)
  package var errorSink = Sink.screen(.error)
  /// The contents of the open captures, outermost first.
  var buffers: [Bytes] = []
  /// The output sink that each open capture replaced.
  var captured: [Sink] = []
  var pieces: Pieces
  /// The limitations reported since the previous `RunResult`.
  var limitations: [Limitation] = []
  /// The client notes recorded since the previous `RunResult`.
  var newNotes: [any ClientNote] = []
  /// The reasons that the program has given for its failures in this run.
  package var reasons: [Reason] = []
  package var failure: CommandFailure?
  /// The latest failure whose error a script has shown without testing the command's exit code.
  package var untestedFailure: CommandFailure?
  package var listing: DirectoryListing?
  /// The arguments of the command that runs now.
  package var operands: ArraySlice<String> = []
  /// A path that the current command on a node has named and not found.
  package var missingMachinePath: Shared<String>?
  /// The limitation reported since the last system call, if any. A failure now is attributed to it.
  var lastLimitation: Shared<Limitation>?
  /// The readers of the pipes that the program writes to, outermost first.
  package var pipeReaders: [PipeReader] = []
  /// Nil when the run stops at its first unanswered call.
  var lookahead: Lookahead?
  /// The output of the current part (see `beginPart`); nil outside a part.
  var printedInPart: PagedArray<FinishedPart.Printed>?
  /// The file changes that are new in this run, in order. The world applies them when the run
  /// stops.
  var writes: [FileChange] = []
  /// The number of file changes in this run, including replayed ones.
  var writeCount: Int = 0
  /// The places at which this run has made new changes.
  var writtenPlaces: [ProcessContext.Place] = []
  /// The world's disks, including this run's changes.
  var disks: Disks
  /// A cache of the file system view that was used last.
  var seenFiles: FileViewCache?
  /// Disk files that were read in a batch and not used yet, by path.
  var prefetched: [String: SyscallResult] = [:]
  /// The inputs that the previous run parsed, and those that this run has needed so far.
  let earlierInputs: ParsedInputs?
  var parsedInputs: ParsedInputs?
  var diskTraversal: DiskTraversal?
  /// If set, these files replace the real disk, by absolute path.
  var diskCopy: [String: FileNode.Content]?
  /// The output and file changes that earlier runs have already applied.
  var progress: Process.Progress
  /// The number of signals that the process has handled.
  var signalsTaken: Int
  /// The value of `signalsTaken` at the start of the tape.
  private(set) var baseSignals: Int
  /// The effort that this run has spent so far.
  package var effort: Effort
  /// The number of calls to `refuse` in this run.
  package internal(set) var refusalCount: Int = 0
  /// The steps of `effort` that earlier results of this run account for.
  var reportedEffort: Int = 0
  /// The time at which `timeout` ends the current command.
  var deadline: Instant?
  /// The nesting depth of commands, which `enterLevel` limits.
  var levels = 0
  /// The number of enclosing `limit` and `within` calls. If it is not zero, a loop cannot make a
  /// checkpoint and must use a `NestedLoop`.
  package var depth = 0
  /// The number of nested interactive shells.
  package var interactiveShellDepth = 0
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
  /// How much of its standard input the latest filter needed.
  package var inputUse: InputUse = .unread
  /// True if `fileLimit`, rather than the effort limit, has ended the program.
  var hasFilledFile: Bool = false
  /// True once `deadline` has passed.
  var isOverdue = false
  /// True after Ctrl-C has ended a line of an interactive shell. Every command fails until its next prompt.
  package var isCancelled: Bool = false
  /// The chain of commands that the program is running, outermost first.
  package var running: [RunningProgram] = []
  /// The `while` and `until` loops that the program is in, outermost first.
  package var loops: [RunningLoop] = []
  /// The processes outside the outermost subshell, which are all that the world sees; nil outside subshells.
  package var visibleRunning: [RunningProgram]?
  /// The traps of the program's own shell while it runs a command at another place.
  var outerTraps: StringMap?
  /// The standard input for the next line that is run on another machine or in another container.
  package var standardInput: Bytes = []
  /// Set while the running command has only the beginning of an endless standard input.
  package var endlessInput: EndlessText?
  fileprivate(set) var checkpoint: (any ProgramState)?
  /// True when this run has made a checkpoint.
  private(set) var hasCheckpointed: Bool = false
  /// True when this run has made the next replay short, so that it needs no `Lookahead`.
  var hasShortTape: Bool = false
  /// The number of nested loops entered since the checkpoint.
  var nestedLoopCount: Int = 0
  /// The number of results by which saved iterations have shortened the tape.
  var skippedAnswers: Int = 0
  /// The output and file changes that this run produced before its latest checkpoint.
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

  /// Returns the result of a call from the tape or from a lookahead, or suspends the program. Also
  /// throws if the result ends the current command.
  mutating func perform(_ call: Syscall) throws(Halt) -> SyscallResult {
    if isPreview || lookahead?.isAbandoned == true { throw .suspended }
    effort.spendOnCall()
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

  /// Interrupts the pending call because its output has no reader anymore. The program continues
  /// after the interrupted command.
  package mutating func breakPipe() {
    if tape.pending?.isExternal == false { hasWaited = true }
    tape.settle(.interrupted)
  }

  /// Sends a request to the API server and waits for the response. The default user, admin, is
  /// replaced by the context's user.
  package mutating func request(_ request: Request) throws(Halt) -> Response {
    var request = request
    request.user = request.user == .admin ? context.user : request.user
    guard case .response(let response) = try perform(.request(request)) else {
      preconditionFailure("a request was answered by something else")
    }
    return response
  }

  /// Waits for the next event of a watch. Returns nil if `until` passes first.
  package mutating func nextEvent(
    _ watch: WatchID, until: Instant? = nil, for purpose: WatchPurpose = .condition
  ) throws(Halt) -> WatchEvent? {
    guard case .event(let event) = try perform(.nextEvent(watch, until: until, purpose)) else {
      return nil
    }
    return event
  }

  package mutating func sleep(_ time: Milliseconds) throws(Halt) {
    _ = try perform(.sleep(time, isWork: false))
  }

  /// Like `sleep`, but uses a CPU meanwhile.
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

  /// The kinds that the API server serves at this point of the program, including custom resources.
  package mutating func kinds() -> [any KindType] {
    // This runs for every object of a line, so it avoids copying the world.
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

  /// The text of a file in the simulated file system. It never reads the real disk.
  package mutating func worldFile(_ path: String) -> String? {
    guard case .file(let node)? = simulatedFile(path) else { return nil }
    return node.text
  }

  // MARK: Checkpoints

  /// The saved state to resume from, if any. Only the outermost program gets it.
  package mutating func takeCheckpoint() -> (any ProgramState)? { depth == 0 ? checkpoint : nil }

  /// True when a checkpoint here would be valid (no output is being captured for another program) and useful.
  package var canCheckpoint: Bool { captured.isEmpty && depth == 0 && tape.hasUsed }

  /// Saves `state` as the point from which later runs start, and drops the tape up to here.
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
