import Files
import Messages
import Simulation

/// The effects of a program from the time it resumes until it waits or exits. `World.apply` copies
/// them into the world. Effort is work counted in steps, and `Halt.spent` means that it ran out.
struct RunResult: Sendable {
  let tape: Tape<Syscall, SyscallResult>.Delta
  /// New output, in order.
  let pieces: [(stream: Process.Stream, text: String)]
  /// The unsimulated features that the program used, which the tutor shows as notes.
  let limitations: [Limitation]
  /// Facts that a client recorded for explanations. These are not the notes shown to the learner.
  let notes: [any ClientNote]
  let writes: [FileChange]
  /// The machines and containers at which `writes` were made.
  let writtenPlaces: [ProcessContext.Place]
  /// How much output and how many writes have been applied, so that a replay does not repeat them.
  let progress: Process.Progress
  /// The number of signals handled before the start of the tape, where a replay resumes counting.
  let signalsTaken: Int
  /// The program's saved state, from which a replay starts; nil if this run saved none. It is
  /// unrelated to a timeline's checkpoints.
  let checkpoint: (any ProgramState)?
  /// True if a loop has saved its state, which makes the next replay cheap.
  let hasShortTape: Bool
  /// A cache of the inputs that this run parsed, for the next replay.
  let parsedInputs: ParsedInputs?
  /// True if the shell has a trap for SIGTERM.
  let isTrapping: Bool
  let isInteractiveShell: Bool
  /// True if the running command's output goes to a file.
  let writesToFile: Bool
  let place: ProcessContext.Place
  /// True if a command has begun since the previous result.
  let hasBegunCommand: Bool
  /// The running programs that the world can see, which excludes those inside subshells.
  let running: [RunningProgram]
  let pollingLoop: RunningLoop?
  let effort: Int
  /// The steps that count toward the budget of a line. A `Lookahead` runs a program past its waits
  /// without replaying it. A transparent one charges what the replay would have cost, so that the
  /// budget runs out at the same event; this then exceeds `effort`.
  var chargedEffort: Int
  let deadline: Instant?
  let failure: CommandFailure?
  /// A failure that no `if`, `&&` or `||` tested.
  let untestedFailure: CommandFailure?
  let listing: DirectoryListing?
  /// Nil if the program is suspended. After a success, `reasons` keeps only the informational ones
  /// (severity `.remark`).
  let exit: (status: Int32, session: ShellSession, reasons: [Reason])?

  /// Takes the effects that have accumulated since the previous result.
  init(draining system: inout System, status: Int32? = nil) {
    tape = system.tape.takeDelta()
    deadline = system.deadline
    failure = system.failure
    untestedFailure = system.untestedFailure
    listing = system.listing
    effort = system.effort.steps - system.reportedEffort
    chargedEffort = effort
    system.reportedEffort = system.effort.steps
    pieces = system.pieces.drain()
    notes = system.newNotes
    system.newNotes = []
    limitations = system.limitations
    system.limitations = []
    writes = system.writes
    writtenPlaces = system.writtenPlaces
    system.writes = []
    system.writtenPlaces = []
    // Counted from the start of the tape (`base`), because a replay starts there.
    progress = Process.Progress(
      output: system.pieces.shown.output - system.base.output,
      error: system.pieces.shown.error - system.base.error,
      writes: system.writeCount - system.base.writes)
    signalsTaken = system.baseSignals
    checkpoint = system.hasCheckpointed ? system.checkpoint : nil
    hasShortTape = system.hasShortTape
    parsedInputs = system.parsedInputs
    isInteractiveShell = system.interactiveShellDepth > 0
    writesToFile = system.outputSink.isFile
    place = system.place
    hasBegunCommand = system.hasBegunCommand
    system.hasBegunCommand = false
    running = system.visibleRunning ?? system.running
    pollingLoop = system.loops.first(where: \.isPolling)
    isTrapping = (system.outerTraps ?? system.session.traps)["TERM"]?.isEmpty == false
    exit = status.map { status in
      (
        status, system.session,
        status == 0 ? system.reasons.filter { $0.severity == .remark } : system.finalReasons
      )
    }
  }
}

extension Process {
  /// A typed line that runs out of effort after more resumes than this is reported as running too
  /// long, rather than as killed in a single burst of work.
  private static let longRun: Int = 40

  /// Runs the program over its tape until it suspends or exits.
  func run(_ system: inout System) -> RunResult {
    let interpreter = system.world.interpreter
    var status: Int32?
    do throws(Halt) {
      // This process handles an HTTP request to the API server instead of running a shell line.
      if case .exchange(let exchange) = role {
        status = try exchange.run(&system)
      } else if let timeout {
        let isInTime = try system.limit(to: timeout.time) { system throws(Halt) in
          status = try interpreter.run(line, &system)
        }
        if !isInTime {
          system.record(.timeout)
          throw .exit(1, timeout.message)
        }
      } else {
        status = try interpreter.run(line, &system)
      }
      // Output and file changes are dropped from the moment that the effort is spent.
      if system.effort.isSpent { throw .spent }
    } catch {
      switch error {
      case .suspended: break
      case .exit(let code, let message):
        if !message.isEmpty { system.printError(message) }
        status = code
      case .spent
      where role == .typed && resumeCount > Self.longRun && !system.hasCheckpointed
        && !system.hasFilledFile:
        // The effort accumulated over many waits, so report the line's limit and exit like
        // timeout(1).
        let limit: Text = Limit(system.effort.limit, "steps for one command", "步（单条命令）").text
        let message = Text(
          "This line was ended: \(limit.english). Its changes so far are kept. Split it into smaller commands, or limit the number of iterations.\n",
          "此行已终止：\(limit.chinese)。已完成的更改会保留。请拆成几条命令，或限制循环次数。\n")
        // A polling loop without a deadline has a more specific message.
        let inLoop: Text? = deadline != nil ? nil : poll?.wrappedValue.message(at: system.world.now)
        system.pieces.append(.error, (inLoop ?? message)[context.language].bytes)
        status = 124
      case .spent:
        // Exit as if the kernel's OOM killer had ended the process.
        system.pieces.append(.error, (system.spentText() + "\n").bytes)
        status = 137
      }
    }
    if let status { system.session.status = status }
    return RunResult(draining: &system, status: status)
  }
}
