import Simulation
import Store

// The programs that run now. The list of all that ever ran grows with the session, so nobody goes over that one.
extension World: ProcessLifecycleEnvironment {
  /// The programs that were started at a place, by their numbers.
  func programs(of place: ProcessContext.Place) -> [Int] {
    withMain(of: place, guests.filter { processes[$0].context.place == place })
  }

  /// The programs that are at work at a place; `kubectl exec` is one of the container that it went into.
  package func programs(at place: ProcessContext.Place) -> [Int] {
    withMain(of: place, guests.filter { processes[$0].place == place })
  }

  /// The programs that were started at a place, and those that are at work there.
  func everyProgram(of place: ProcessContext.Place) -> [Int] {
    withMain(
      of: place,
      guests.filter { pid in
        processes[pid].context.place == place
          || processes[pid].running.contains { $0.place == place }
      })
  }

  private func withMain(of place: ProcessContext.Place, _ others: [Int]) -> [Int] {
    guard let main = runtime.mainProcesses[place], processes[main].isRunning else { return others }
    return (others + [main]).sorted()
  }

  mutating func noteStart(of pid: Int) {
    if processes[pid].role != .container { guests.append(pid) }
  }

  /// As many programs as a machine of this size lets run at a time.
  var canFork: Bool { guests.count < 1_000 }

  // MARK: Exits and signals

  mutating func end(_ pid: Int, _ status: Int32, isOutOfMemory: Bool = false, cause: EventID?) {
    ProcessLifecycle.end(pid, status, isOutOfMemory: isOutOfMemory, cause: cause, &self)
  }

  /// Tells a program that waits for another one how it ended, now or when it does.
  mutating func answerEnd(of other: Int, to pid: Int, cause: EventID) {
    ProcessLifecycle.answerEnd(of: other, to: pid, cause: cause, &self)
  }

  /// Sends a signal; false when there is no such program.
  @discardableResult
  package mutating func signal(_ pid: Int, _ name: String, cause: EventID?) -> Bool {
    ProcessLifecycle.signal(pid, name, cause: cause, &self)
  }

  /// SIGSTOP and SIGCONT: what comes meanwhile is taken up afterwards.
  package mutating func freeze(_ pid: Int, _ isFrozen: Bool, cause: EventID?) {
    ProcessLifecycle.freeze(pid, isFrozen, cause: cause, &self)
  }

  /// Tells a container's program to end.
  mutating func stopProgram(in place: ProcessContext.Place, cause: EventID) {
    guard let pid = runtime.mainProcesses[place] else { return }
    signal(pid, "TERM", cause: cause)
  }

  /// Takes a container's programs away.
  package mutating func removePrograms(in place: ProcessContext.Place) {
    ProcessLifecycle.removePrograms(in: place, &self)
  }

  /// Ends a program from outside, as Ctrl-C does.
  package mutating func kill(_ pid: Int, cause: EventID?) {
    ProcessLifecycle.kill(pid, cause: cause, &self)
  }

  mutating func cancelTimers(of pid: Int) {
    queue.cancel { if case .wake(.process(pid), _) = $0.body { true } else { false } }
  }

  /// True when a watching program has set a deadline.
  package func hasDeadline(of pid: Int) -> Bool {
    // Each field is read on its own, because this runs after every event and a whole process is costly to copy.
    if processes[pid].deadline != nil { return true }
    return processes[pid].tape.pending?.hasTimeout == true
  }

  mutating func closeListeners(of pid: Int) {
    if !apiListeners.isEmpty { closeAPIListeners(of: pid) }
  }

  mutating func closeWatches(of pid: Int) { api.watches.closeAll(of: .process(pid)) }

  // MARK: Input and attachments

  /// Gives a program the line that it waits for, or the end of its input; false where it waits for none.
  @discardableResult
  package mutating func supply(input text: String?, to pid: Int, cause: EventID? = nil) -> Bool {
    ProcessAttachments.supply(input: text, to: pid, cause: cause, &self)
  }

  /// The typed program that waits for a line, the latest one where there are several.
  package var reader: Int? {
    guests.last { processes[$0].role == .typed && processes[$0].inputPrompt != nil }
  }

  /// True when a program only waits for a watch's next event or for another program's output. Waiting for a container's
  /// shell to run a typed line does not count: that line is expected to finish.
  package func isWatching(_ pid: Int) -> Bool {
    ProcessAttachments.isWatching(pid, self)
  }

  /// The news that a program waits for; nil while there is none.
  func attachedNews(of pid: Int) -> AttachedNews? {
    ProcessAttachments.attachedNews(of: pid, self)
  }

  /// Answers those that wait for news of a program which has just run; where it has ended, nobody types for it any more.
  mutating func tellAttached(to other: Int, cause: EventID?) {
    ProcessAttachments.notify(attachedTo: other, cause: cause, &self)
  }
}
