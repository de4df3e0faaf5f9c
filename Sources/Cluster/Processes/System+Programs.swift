import Resources
import Simulation

extension System {
  /// Runs another line to its end at another place: `kubectl exec`, `on HOST`.
  package mutating func run(
    _ line: String, in other: ProcessContext, killMessage: String = ""
  ) throws(Halt) -> Int32 {
    let interpreter = world.interpreter
    try enterLevel()
    defer { leaveLevel() }
    return try within(other, killMessage: killMessage) { system throws(Halt) in
      try interpreter.run(line, &system)
    }
  }

  /// Runs `work` on another machine or in another container, with the folder and variables of a new shell there.
  /// `killMessage` is the program's exit message if that container is killed meanwhile.
  package mutating func within<Result>(
    _ other: ProcessContext, killMessage: String = "", _ work: (inout System) throws(Halt) -> Result
  ) throws(Halt) -> Result {
    let (world, place) = (world, other.place)
    let answer = tape.perform(at: { .session(world.session(at: place)) })
    guard case .session(let fresh) = answer else { preconditionFailure("no session") }
    let (before, beforeSession, beforeRunning) = (context, session, running)
    context = other
    self.place = place
    self.killMessage = killMessage
    session = fresh
    depth += 1
    defer {
      depth -= 1
      context = before
      session = beforeSession
    }
    do throws(Halt) {
      let result = try work(&self)
      self.place = before.place
      running = beforeRunning
      return result
    } catch {
      // Restore only on exit: a suspended program is still on the other machine or in the other container.
      if case .exit = error { (self.place, running) = (before.place, beforeRunning) }
      throw error
    }
  }

  /// Starts a program in the background and gives back its number.
  package mutating func spawn(_ line: String) throws(Halt) -> Int {
    // A job does not inherit the jobs of its shell.
    var session = session
    session.jobs = []
    guard case .number(let pid) = try perform(.spawn(line: line, context, session)) else {
      preconditionFailure("a start was answered by something else")
    }
    guard pid >= 0 else { throw .exit(2, "sh: 1: Cannot fork") }
    return pid
  }

  /// Waits for a program's end; nil when a signal came first.
  package mutating func end(
    of pid: Int
  ) throws(Halt) -> (status: Int32, output: String, error: String)? {
    if case .ended(let status, let output, let error) = try perform(.end(of: pid)) {
      return (status, output, error)
    }
    return nil
  }

  /// True when a program still runs.
  package mutating func isRunning(_ pid: Int) -> Bool {
    let world = world
    let answer = tape.perform(at: { .flag(world.process(pid)?.isRunning ?? false) })
    if case .flag(let flag) = answer { return flag }
    return false
  }

  /// A signal that came since the last look, by name; only for programs that trap.
  package mutating func nextSignal() -> String? {
    let (world, pid, taken) = (world, pid, signalsTaken)
    let answer = tape.perform(at: {
      let signals = world.process(pid)?.signals ?? []
      return .text(signals.count > taken ? signals[taken] : nil)
    })
    guard case .text(let name) = answer else { return nil }
    if name != nil { signalsTaken += 1 }
    return name
  }

  /// The number that the program has where it runs: 1 for a container's main program.
  package var processNumber: Int { world.visibleNumber(of: pid) }

  /// The number by which a program is known at its place.
  package func visibleNumber(of pid: Int) -> Int { world.visibleNumber(of: pid) }
  /// The world's number of a program of this place; nil when there is none.
  package mutating func pid(ofVisible number: Int) -> Int? {
    let (world, place) = (world, context.place)
    let answer = tape.perform(at: { .number(world.pid(ofVisible: number, at: place) ?? -1) })
    if case .number(let pid) = answer, pid >= 0 { return pid }
    return nil
  }

  /// Sends a signal to another program; false when there is none.
  package mutating func signal(_ pid: Int, _ name: String) throws(Halt) -> Bool {
    if case .flag(let flag) = try perform(.signal(pid, name)) { return flag }
    return false
  }
}
