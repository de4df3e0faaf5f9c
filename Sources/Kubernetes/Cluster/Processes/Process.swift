import Files
import Resources
import Simulation
import Store
import Tree

/// A program that runs in the world; its whole state is this value.
package struct Process: Sendable {
  package typealias Piece = OutputPiece
  package typealias Stream = OutputPiece.Stream

  /// Why a program runs, which decides what its end means.
  package enum Role: Hashable, Sendable {
    /// Typed at a prompt: variables and the working folder stay for the next line.
    case typed
    /// Started with `&` by another program.
    case job
    /// The main program of a container: its output is the container's log, its end the container's.
    case container
    /// A check that a kubelet makes inside of a container.
    case probe(ProbeKind)
    /// A lifecycle hook that a kubelet runs inside of a container after its start or before its end.
    case hook(HookKind)
    /// Sees to a request that came to the API server over HTTP.
    case exchange(APIExchange)
  }

  /// Given by the world when it starts.
  package internal(set) var id = 0
  package internal(set) var line: String
  package internal(set) var role: Role
  package let context: ProcessContext
  var tape = Tape<Syscall, SyscallResult>()
  /// Where the program goes on instead of from its start; the tape then begins there.
  var checkpoint: (any ProgramState)?
  /// The inputs that its last run parsed; nil once it has ended.
  var parsedInputs: ParsedInputs?
  /// False until its first run has finished.
  var hasRun: Bool = false
  /// True when it exited in its first run, without a wait or a write to a file.
  package internal(set) var onlyPrinted: Bool = false
  /// The shell session at the time when the program started.
  package internal(set) var session = ShellSession()
  /// The amount of output and file changes from replaying the tape that has been applied already.
  var progress = Progress()
  /// The number of times that the program has resumed since its tape was last short.
  var resumeCount: Int = 0
  /// The value of `resumeCount` from which a run may look ahead.
  var nextLookahead: Int = Lookahead.threshold
  /// The largest number of pods that the program has seen, which sets its effort limit.
  var peakPodCount: Int = 0
  /// Signals that were sent and not taken yet.
  var signals: [String] = []
  var signalsTaken = 0
  /// True when the process handles SIGTERM itself.
  package internal(set) var isTrapping = false
  /// True when the process is, or contains, an interactive shell: Ctrl-C ends the command that runs in that shell.
  package internal(set) var isConversing = false
  /// The machine or container of the command that the process waits for; with `kubectl exec` not where it started.
  var place: ProcessContext.Place
  /// The processes that it consists of, as of its last step.
  var running: [RunningProgram] = []
  /// The outermost loop that it polls in.
  package internal(set) var poll: Shared<Poll>?
  /// A container that has ended while the process is in it, as with `kubectl exec`.
  package internal(set) var lostPlace: ProcessContext.Place?
  /// When its latest command began.
  package internal(set) var commandStartedAt = Instant.zero
  /// When its sleep ends. Timers of earlier waits may fire before then.
  package internal(set) var wakeTime = Instant.zero
  /// Watch events that have come and were not asked for yet.
  var inbox: [WatchEvent] = []
  package internal(set) var output = PagedArray<Piece>()
  package internal(set) var exitStatus: Int32?
  /// Why it failed, as far as it stated that, or its remarks if it succeeded; the latest last.
  package internal(set) var reasons: [Reason] = []
  package internal(set) var failure: Shared<CommandFailure>?
  package internal(set) var listing: Shared<DirectoryListing>?
  package internal(set) var lastNote: (any ClientNote)?
  /// The event that started it.
  package internal(set) var startedBy: EventID?
  /// The program of a machine that runs for it, by the fabric's number.
  package internal(set) var tool: Int?
  /// When it was started.
  package internal(set) var startedAt = Instant.zero
  /// Stopped by SIGSTOP or the freezer of its container, and whether it has something to go on with.
  package internal(set) var isFrozen = false
  /// The moment at which `timeout` ends the command that it waits in.
  var deadline: Instant?
  /// The time that the whole program may take, and the message with which it then fails.
  var timeout: (time: Milliseconds, message: String)?
  var isHeld = false
  var hasReadInput: Bool = false
  /// True when the process has waited for its turn to start a program of the machine.
  var hadItsTurn = false
  /// Bytes of memory and thousandths of a processor that it uses beyond what every program does.
  package internal(set) var memory: Int64 = 0
  package internal(set) var cpu: Int64 = 0
  /// The steps of all its runs.
  package internal(set) var effort = 0
  /// The programs that wait for its end.
  var waiters: [Int] = []

  package init(line: String, context: ProcessContext, role: Role = .typed) {
    self.line = line
    self.context = context
    self.role = role
    place = context.place
  }

  init(_ spec: ProcessSpec) {
    let role: Role =
      switch spec.role {
      case .container: .container
      case .probe(let kind): .probe(kind)
      case .hook(let kind): .hook(kind)
      }
    self.init(line: spec.line, context: spec.context, role: role)
    timeout = spec.timeout
  }

  /// Counts of pieces and file changes of the present tape.
  struct Progress: Hashable, Sendable {
    var output = 0
    var error = 0
    var writes = 0
  }

  package var isRunning: Bool { exitStatus == nil }
  package var hasCheckpoint: Bool { checkpoint != nil }
  /// True when the command line comes from a pod's spec, so that the kubelet expands variables in it.
  var isOfSpec: Bool {
    switch role {
    case .container, .probe: true
    default: false
    }
  }
  /// How many answers would have to be gone over to resume it.
  package var answersKept: Int { tape.answers.count }
  /// True when the process waits for a program of a machine.
  package var isUsingTool: Bool { if case .toolOutput? = tape.pending { true } else { false } }
  /// True when the process only waits for time to pass.
  package var isSleeping: Bool { if case .sleep? = tape.pending { true } else { false } }
  /// Why it waits for a watch's next event; nil if it does not, or has a timeout.
  package var watchPurpose: WatchPurpose? {
    if case .nextEvent(_, nil, let purpose)? = tape.pending { purpose } else { nil }
  }
  /// True when a command of the process runs on that machine or in that container.
  func isInside(_ other: ProcessContext.Place) -> Bool {
    place == other || running.contains { $0.place == other }
  }
  /// The file of the disk that it needs, which only the outside can give.
  package var wantedFile: String? {
    switch tape.pending {
    case .diskFile(let path)?: path
    case .diskFiles(let paths, _)?: paths[receivedFiles.count]
    default: nil
    }
  }
  /// The files of a pending batch that have arrived.
  var receivedFiles: [SyscallResult] = []

  /// The prompt for the line that the process waits for; nil when it is not waiting for input.
  package var inputPrompt: String? {
    if case .input(let prompt)? = tape.pending { prompt } else { nil }
  }

  /// The text that it wants the learner to edit, which only the outside can have done.
  package var wantedEdit: Edit? {
    if case .edit(let edit)? = tape.pending { edit } else { nil }
  }

  package func text(_ stream: Stream) -> String {
    output.filter { $0.stream == stream }.map(\.text).joined()
  }
}

/// A text that a program hands to the learner's own editor.
package struct Edit: Hashable, Sendable {
  /// The file's name, whose ending tells the editor what it is.
  package let name: String
  package let text: String
  /// The editor that was asked for by name (`nano`); empty for whichever the learner is used to.
  package var program = ""
  package var options = EditorOptions()
}

/// The state that a program saves at a checkpoint to resume from.
package protocol ProgramState: Sendable {}

/// Why a program stops before its end: it waits, or it has failed.
package enum Halt: Error, Sendable {
  case suspended
  /// Ends with a status; the message, if any, goes to standard error with a newline.
  case exit(Int32, String)
  /// It has done too much in one go and is ended, whatever it would still do.
  case spent

  /// The exit of a program that writes to a pipe without a reader (SIGPIPE).
  package static let brokenPipe = Halt.exit(141, "")
  /// The exit of a program that SIGKILL ends.
  static let killed = Halt.exit(137, "")
  package static func failure(_ message: String) -> Halt { .exit(1, message) }
}

/// Runs a line of text as a program; the shell, which stands above the cluster, is one.
package protocol Interpreter: Sendable {
  func run(_ line: String, _ system: inout System) throws(Halt) -> Int32
  /// True when a container with a shell has a program of this name.
  func hasContainerProgram(_ name: String) -> Bool
  /// A manifest's text as a value, or what is wrong with it.
  func manifest(_ text: String) -> (value: Value?, problem: String)
}

extension Interpreter {
  package func hasContainerProgram(_ name: String) -> Bool { true }
  package func manifest(_ text: String) -> (value: Value?, problem: String) { (nil, "") }
}

extension Process {
  /// A cheap test that rules out `ContainerView.execProblem` for most processes.
  func mayRunScript(_ registry: ImageRegistry) -> Bool {
    role == .container
      && (registry.hasBuilds || line.utf8.prefix(while: { $0 != 32 }).contains(UInt8(ascii: "/")))
  }
}
