import Simulation

extension System {
  /// Runs `work` for a time at most, as timeout(1) does; false where the time has run out.
  package mutating func limit(
    to time: Milliseconds, _ work: (inout System) throws(Halt) -> Void
  ) throws(Halt) -> Bool {
    let (outer, own, level) = (deadline, now() + time, depth)
    deadline = min(outer ?? own, own)
    depth += 1
    var halt: Halt?
    do throws(Halt) { try work(&self) } catch {
      // A program that waits keeps its deadline, for the world to set the timer.
      guard case .exit = error else { throw error }
      halt = error
    }
    let hasRunOut = isOverdue
    (deadline, depth, isOverdue) = (outer, level, hasRunOut && deadline == outer)
    if !hasRunOut, let halt { throw halt }
    return !hasRunOut
  }
}

extension World {
  /// Sets the timer for a waiting program's deadline, where that is new or has passed between two waits.
  mutating func setDeadline(_ deadline: Instant?, of pid: Int, cause: EventID) {
    defer { processes[pid].deadline = deadline }
    guard let deadline, deadline != processes[pid].deadline || deadline <= now else { return }
    schedule(
      .wake(.process(pid), .giveUp(pid)),
      afterMicroseconds: max(0, deadline.microseconds - now.microseconds), cause: cause,
      background: true)
  }

  mutating func reachDeadline(of pid: Int, cause: EventID) {
    guard processes[pid].isRunning, processes[pid].tape.pending != nil,
      let deadline = processes[pid].deadline, deadline <= now
    else { return }
    breakOff(pid, cause: cause)
  }
}
