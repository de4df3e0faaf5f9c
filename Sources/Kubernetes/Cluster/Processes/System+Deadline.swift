import Simulation

// Time limits and interruptions. A program sets `deadline`, and the world arms a timer when the
// program suspends. When the timer fires, the pending call completes as interrupted, which sets
// `isOverdue` and unwinds the command. `lostPlace` is a container that ended with the process inside.
extension System {
  package var hasDeadline: Bool { deadline != nil }

  /// Runs `work` with a time limit, as timeout(1) does. Returns false if the time ran out.
  package mutating func limit(
    to time: Milliseconds, _ work: (inout System) throws(Halt) -> Void
  ) throws(Halt) -> Bool {
    let outerDeadline = deadline
    let newDeadline = now() + time
    let outerDepth = depth
    deadline = min(outerDeadline ?? newDeadline, newDeadline)
    depth += 1
    var halt: Halt?
    do throws(Halt) { try work(&self) } catch {
      // A suspended program keeps its deadline, so that the world can set the timer.
      guard case .exit = error else { throw error }
      halt = error
    }
    let hasRunOut = isOverdue
    // If the deadline that expired was the outer one, the outer limit has run out too.
    isOverdue = hasRunOut && deadline == outerDeadline
    deadline = outerDeadline
    depth = outerDepth
    if !hasRunOut, let halt { throw halt }
    return !hasRunOut
  }
}

extension World {
  /// Sets the timer for a suspended process's deadline, if the deadline is new or has already
  /// passed.
  mutating func setDeadline(_ deadline: Instant?, of pid: Int, cause: EventID) {
    defer { processes[pid].deadline = deadline }
    guard let deadline, deadline != processes[pid].deadline || deadline <= now else { return }
    schedule(
      .wake(.process(pid), .giveUp(pid)),
      afterMicroseconds: max(0, deadline.microseconds - now.microseconds), cause: cause,
      background: true)
  }

  /// Handles a process's `giveUp` timer: ends its command if the deadline has passed or its
  /// container is gone.
  mutating func reachDeadline(of pid: Int, cause: EventID) {
    if processes[pid].isRunning, let place = processes[pid].lostPlace {
      return leave(place, pid, cause: cause)
    }
    guard processes[pid].isRunning, processes[pid].tape.pending != nil,
      let deadline = processes[pid].deadline, deadline <= now
    else { return }
    interruptCommand(pid, cause: cause)
  }

  /// Kills the commands that a process runs in a container that has ended, and releases what they held.
  private mutating func leave(_ place: ProcessContext.Place, _ pid: Int, cause: EventID) {
    guard processes[pid].tape.pending != nil else {
      // The process is about to resume, and may leave by itself.
      schedule(.wake(.process(pid), .giveUp(pid)), afterMicroseconds: 1_000, cause: cause)
      return
    }
    endServer(of: pid)
    closeListeners(of: pid)
    closeWatches(of: pid)
    processes[pid].memory = 0
    processes[pid].cpu = 0
    interruptCommand(pid, with: .lost(place), cause: cause)
  }

  /// Ends a process's current command by completing its pending call with `result`. The process's
  /// shell continues.
  mutating func interruptCommand(
    _ pid: Int, with result: SyscallResult = .interrupted, cause: EventID
  ) {
    // The next command must not receive the response to this one's request.
    queue.cancel { payload in
      switch payload.body {
      case .wake(.process(pid), _), .response(_, .process(pid), _), .resume(pid),
        .dockerRequest(_, _, pid):
        true
      case .request(let request, _): request.client == .process(pid)
      default: false
      }
    }
    storeAccess.drop(requestsOf: .process(pid))
    processes[pid].deadline = nil
    processes[pid].tape.resolve(result)
    run(pid, cause: cause)
  }
}
