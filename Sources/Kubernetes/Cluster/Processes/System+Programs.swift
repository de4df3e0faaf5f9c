import Resources
import Simulation

// Calls with which a program runs other programs, waits for them and signals them. `perform`
// suspends the program until the world answers. `tape.perform(at:)` does not: it reads the world
// once and records the value, so that replays see the same one.
extension System {
  /// How long a client such as kubectl takes to start and send its first request.
  private static let startUpTime = Milliseconds(100)

  /// Lets the cluster react to the line's earlier commands while a client starts. The delay is
  /// skipped if no event is due during it.
  package mutating func startClient() throws(Halt) {
    guard !context.startsAtOnce else { return }
    let isDue: Bool =
      hasWaited && world.queue.nextInstant.map { $0 <= world.now + Self.startUpTime } ?? false
    if case .flag(true) = tape.perform(at: { .flag(isDue) }) { try sleep(Self.startUpTime) }
  }

  /// Runs a line to completion in another context, as `kubectl exec` and `on HOST` do.
  ///
  /// - Parameter isChild: true to pass on the current folder and the exported variables.
  package mutating func run(_ line: String, in other: ProcessContext, isChild: Bool = false)
    throws(Halt) -> Int32
  {
    let interpreter = world.interpreter
    let parent: ShellSession? = isChild ? session : nil
    try enterLevel()
    defer { leaveLevel() }
    do throws(Halt) {
      return try within(other) { system throws(Halt) in
        if let parent {
          system.session.folder = parent.folder
          system.session.variables = parent.environment
          system.session.exported = parent.exported
        }
        return try interpreter.run(line, &system)
      }
    } catch {
      // `within` throws this when the container ends. The caller survives, and gets the exit code.
      guard case .exit(137, "") = error else { throw error }
      return 137
    }
  }

  /// Runs `work` on another machine or in another container, with the folder and variables of a new shell there.
  /// If that container ends meanwhile, `work` is killed and this throws exit code 137.
  package mutating func within<Result>(
    _ other: ProcessContext, _ work: (inout System) throws(Halt) -> Result
  ) throws(Halt) -> Result {
    let world = world
    let place = other.place
    let answer = tape.perform(at: {
      .session(
        world.session(at: place), world.runtimeContainer(at: place).map { Shared(wrappedValue: $0) }
      )
    })
    guard case .session(let fresh, let container) = answer else {
      preconditionFailure("no session")
    }
    let outerEntered = entered
    entered = container.map { (place, $0) }
    let outerContext = context
    let outerSession = session
    let outerRunning = running
    context = other
    self.place = place
    let outer = (
      outputSink: outputSink, errorSink: errorSink, depth: depth,
      shellDepth: interactiveShellDepth,
      captures: captured.count
    )
    let savedTraps = outerTraps
    outerTraps = savedTraps ?? session.traps
    session = fresh
    depth += 1
    defer {
      depth = outer.depth
      outerTraps = savedTraps
      context = outerContext
      session = outerSession
      entered = outerEntered
    }
    do throws(Halt) {
      let result = try work(&self)
      if lostPlace != nil { throw .killed }
      self.place = outerContext.place
      running = outerRunning
      return result
    } catch {
      // Restore only on exit: a suspended program is still on the other machine or in the other container.
      guard case .exit = error else { throw error }
      self.place = outerContext.place
      running = outerRunning
      // `lostPlace` is a container that has ended. Only the outermost entry into it cleans up.
      guard lostPlace == place, outerContext.place != place else { throw error }
      // A killed program cannot clean up, so restore its redirections here.
      while captured.count > outer.captures { _ = endCapture() }
      outputSink = outer.outputSink
      errorSink = outer.errorSink
      interactiveShellDepth = outer.shellDepth
      lostPlace = nil
      throw .killed
    }
  }

  /// Starts a background job and returns its process ID.
  package mutating func spawn(_ line: String) throws(Halt) -> Int {
    // A job does not inherit the jobs or the exit trap of its shell.
    var session = session
    session.traps["EXIT"] = nil
    session.jobs = []
    guard case .number(let pid) = try perform(.spawn(line: line, context, session)) else {
      preconditionFailure("a start was answered by something else")
    }
    guard pid >= 0 else { throw refuse(World.processLimit, by: "sh") }
    return pid
  }

  /// Waits for a process to exit. Returns nil if a signal interrupts the wait.
  package mutating func end(
    of pid: Int
  ) throws(Halt) -> (status: Int32, output: String, error: String)? {
    if case .ended(let status, let output, let error, _) = try perform(.end(of: pid)) {
      return (status, output, error)
    }
    return nil
  }

  /// True if a process is running at this point of the caller's run.
  package mutating func isRunning(_ pid: Int) -> Bool {
    let isRunning = world.processes.indices.contains(pid) && world.processes[pid].isRunning
    if case .flag(let flag) = tape.perform(at: { .flag(isRunning) }) { return flag }
    return false
  }

  /// The exit code and output of a process, without waiting; nil while it runs.
  package mutating func exitResult(of pid: Int) -> (status: Int32, output: String, error: String)? {
    if isRunning(pid) { return nil }
    guard world.processes.indices.contains(pid) else { return (127, "", "") }
    let process = world.processes[pid]
    return (process.exitStatus ?? 0, process.text(.output), process.text(.error))
  }

  /// The name of the next unhandled signal. Only signals that the program traps are queued.
  package mutating func nextSignal() -> String? {
    let world = world
    let pid = pid
    let taken = signalsTaken
    let answer = tape.perform(at: {
      let signals = world.process(pid)?.signals ?? []
      return .text(signals.count > taken ? signals[taken] : nil)
    })
    guard case .text(let name) = answer else { return nil }
    if name != nil { signalsTaken += 1 }
    return name
  }

  /// The ID of the innermost process here; for a shell that is `$$`.
  package var processNumber: Int {
    let levels = running.count { $0.place == context.place }
    if levels == 0, machineName != nil { return ProcessNumbers.loginShell }
    return world.visibleNumber(of: pid, level: max(0, levels - 1), at: context.place)
  }

  /// The PID that a process has in the process table of this place.
  package func visibleNumber(of pid: Int) -> Int { world.visibleNumber(of: pid, at: context.place) }

  /// Sends a signal to another process. Returns false if it is not running.
  package mutating func signal(_ pid: Int, _ name: String) throws(Halt) -> Bool {
    if case .flag(let flag) = try perform(.signal(pid, name)) { return flag }
    return false
  }
}
