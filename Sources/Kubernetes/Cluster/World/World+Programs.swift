import Messages
import Simulation
import Store

// Queries and signals for running processes. `processes` grows throughout a session, so these
// functions search only `activeProcessIDs` and the containers' main processes.
extension World: ProcessLifecycleEnvironment {
  /// The IDs of the running processes that were started at a place.
  func programs(of place: ProcessContext.Place) -> [Int] {
    withMain(of: place, activeProcessIDs.filter { processes[$0].context.place == place })
  }

  /// The IDs of the processes whose current command runs at a place. A `kubectl exec` counts for
  /// the container that it entered.
  package func programs(at place: ProcessContext.Place) -> [Int] {
    withMain(of: place, activeProcessIDs.filter { processes[$0].place == place })
  }

  /// The IDs of the processes that were started at a place or run any command there.
  func everyProgram(of place: ProcessContext.Place) -> [Int] {
    withMain(
      of: place,
      activeProcessIDs.filter { pid in
        processes[pid].context.place == place
          || processes[pid].running.contains { $0.place == place }
      })
  }

  private func withMain(of place: ProcessContext.Place, _ others: [Int]) -> [Int] {
    guard let main = runtime.mainProcesses[place], processes[main].isRunning else { return others }
    return (others + [main]).sorted()
  }

  mutating func noteStart(of pid: Int) {
    if processes[pid].role != .container { activeProcessIDs.append(pid) }
  }

  /// False once the limit on concurrent processes is reached.
  var canFork: Bool { activeProcessIDs.count < Self.processLimit.count }
  static let processLimit = Limit(1_000, "processes", "个进程")

  // MARK: Exits and signals

  mutating func end(_ pid: Int, _ status: Int32, isOutOfMemory: Bool = false, cause: EventID?) {
    ProcessLifecycle.end(pid, status, isOutOfMemory: isOutOfMemory, cause: cause, &self)
  }

  /// Resumes `pid` with the exit code and output of `other`, now or when `other` exits.
  mutating func answerEnd(of other: Int, to pid: Int, cause: EventID) {
    ProcessLifecycle.answerEnd(of: other, to: pid, cause: cause, &self)
  }

  /// Sends a signal by name. Returns false if the process is not running.
  @discardableResult
  package mutating func signal(_ pid: Int, _ name: String, cause: EventID?) -> Bool {
    ProcessLifecycle.signal(pid, name, cause: cause, &self)
  }

  /// Suspends or continues a process (SIGSTOP, SIGCONT). A resume that arrives in between is
  /// deferred.
  package mutating func freeze(_ pid: Int, _ isFrozen: Bool, cause: EventID?) {
    ProcessLifecycle.freeze(pid, isFrozen, cause: cause, &self)
  }

  /// Sends SIGTERM to a container's main process.
  mutating func stopProgram(in place: ProcessContext.Place, cause: EventID) {
    guard let pid = runtime.mainProcesses[place] else { return }
    signal(pid, "TERM", cause: cause)
  }

  /// Kills all processes of a container.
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

  /// True if a process runs under `timeout`, or waits for a watch event with a timeout.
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

  /// Delivers a line of input, or end of input for nil. Returns false if the process is not
  /// reading.
  @discardableResult
  package mutating func supply(input text: String?, to pid: Int, cause: EventID? = nil) -> Bool {
    ProcessAttachments.supply(input: text, to: pid, cause: cause, &self)
  }

  /// The most recently started typed command that waits for a line of input.
  package var reader: Int? {
    activeProcessIDs.last { processes[$0].role == .typed && processes[$0].inputPrompt != nil }
  }

  /// True when a program only waits for a watch's next event or for another program's output. Waiting for a container's
  /// shell to run a typed line does not count: that line is expected to finish.
  package func isWatching(_ pid: Int) -> Bool {
    ProcessAttachments.isWatching(pid, self)
  }

  /// The update that an attached process waits for; nil if there is none yet.
  func attachUpdate(of pid: Int) -> AttachUpdate? {
    ProcessAttachments.attachUpdate(of: pid, self)
  }

  /// Sends the new output or the exit of `other` to the processes that are attached to it.
  mutating func notifyAttached(to other: Int, cause: EventID?) {
    ProcessAttachments.notify(attachedTo: other, cause: cause, &self)
  }
}
