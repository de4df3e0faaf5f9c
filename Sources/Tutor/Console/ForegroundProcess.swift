import Cluster
import Simulation
import TranscriptFormat

/// Classifies the state of the foreground program, which determines what the console does next.
/// The console calls `state(in:)` after every event.
///
/// The learner cannot press Ctrl-C in simulated time, so most states describe a way in which a
/// command could block forever. A process with a *deadline*, such as a timeout, ends by itself.
struct ForegroundProcess {
  enum State {
    /// The next event can be handled.
    case running
    case exited(code: Int32)
    /// The program reads lines from the prompt.
    case readingInput
    case needsFile(String)
    case needsEdit(Edit)
    /// The program runs until it is interrupted, so it becomes a job.
    case serving(isContainer: Bool)
    /// The prompt returns, and the watch continues.
    case watchingInBackground
    /// A watch of API objects waits for its next change, or has reached its time limit.
    case watchingObjects
    /// A program waits while only background events are due.
    case watchExhausted
    case overBudget
    case overPollingLimit
    /// A network tool, or a command in an attached shell, would run forever. The learner cannot press Ctrl-C in
    /// simulated time, so it is interrupted.
    case endless
  }

  /// How long a container may keep the terminal before the prompt returns.
  private static let containerTimeout: Milliseconds = .seconds(15)
  /// The most simulated time that a watch may run.
  static let watchTimeout: Milliseconds = .seconds(600)

  let pid: Int
  /// True if the learner advances the cluster by hand.
  let isManual: Bool
  /// True when the prompt does not wait for the cluster to settle.
  let returnsAtOnce: Bool
  let start: LineStart
  /// The most simulated time that the line may take.
  let timeLimit: Milliseconds
  /// In a replay, the recorded point at which the line was ended.
  let cutoff: Cutoff?

  func state(in world: World) -> State {
    guard let process = world.process(pid) else { return .exited(code: 0) }
    guard process.isRunning else { return .exited(code: process.exitStatus ?? 0) }
    if process.inputPrompt != nil {
      // A shell whose container has ended is about to be killed.
      return process.lostPlace == nil || world.isSettled ? .readingInput : .running
    }
    if let path = process.awaitedFile ?? world.awaitedDiskFile { return .needsFile(path) }
    if let edit = process.awaitedEdit { return .needsEdit(edit) }
    // The process that the line waits for, such as the job behind `fg`, or else its own.
    let worker: Int = world.awaitedProcess(of: pid)
    if cutoff?.isReached(by: pid, from: start, in: world) == true { return .overBudget }
    if !world.hasDeadline(of: worker) {
      if world.isHeldByContainers(worker, timeout: Self.containerTimeout) {
        return .serving(isContainer: true)
      }
      // Under `fg`, the job may have ended while the event that ends `fg` is still pending.
      if world.isWatching(worker), world.process(worker)?.isRunning == true,
        let state = state(ofWatch: worker, in: world)
      {
        return state
      }
      if world.isServing(worker) || world.waitsForHungEngine(worker) {
        return .serving(isContainer: false)
      }
      if start.isOverPollingLimit(pid, in: world) {
        let waitsForContainer: Bool =
          world.isHeldByContainers(worker, timeout: .zero) && process.poll == nil
          && start.longWaits == nil
        return waitsForContainer ? .serving(isContainer: true) : .overPollingLimit
      }
    }
    if start.isOverBudget(in: world, timeLimit: timeLimit) { return .overBudget }
    return !isManual && !world.hasDeadline(of: pid) && isEndless(in: world) ? .endless : .running
  }

  /// True if the program, or the container shell that it is attached to, would never finish.
  private func isEndless(in world: World) -> Bool {
    let shell: Int? = world.attachedShell(of: pid)
    if let shell {
      if world.hasDeadline(of: shell) { return false }
      if world.isWatching(shell) { return world.isSettled && !world.hasWorkAhead }
    }
    // `tail -f /dev/null` and `sleep infinity` would outlast the line.
    if world.isContainerShell(shell ?? pid),
      let process = world.process(shell ?? pid), process.isSleeping
    {
      return process.wakeTime - world.now > timeLimit
    }
    // What remains is a network tool, such as ping or tcpdump.
    guard let tool = world.processes[shell ?? pid].tool, world.processes[shell ?? pid].isUsingTool
    else { return false }
    // The traffic of jobs and containers consists of background events, which continue in a settled world.
    if world.isCapture(tool: tool) {
      return world.hasWaitedForTraffic(tool: tool)
        && (world.isSettled || world.isEndless(tool: tool))
    }
    return world.isEndless(tool: tool) && (shell == nil || world.hasWaitedForTraffic(tool: tool))
  }

  /// The state of a program that is watching something. Nil if the watch should keep running.
  private func state(ofWatch worker: Int, in world: World) -> State? {
    if world.syncsFiles(worker), !world.isContainerShell(worker) {
      return .serving(isContainer: false)
    }
    let showsContainers: Bool = world.showsContainers(worker)
    if returnsAtOnce, !showsContainers { return .watchingInBackground }
    let isOverdue: Bool = world.now > world.endOfWatch(worker)
    if world.process(worker)?.watchPurpose == .changes, world.isSettled || isOverdue {
      return .watchingObjects
    }
    // A grace period or a probe's delay can be years long, and then the line would never see it end.
    let isQuiet: Bool = world.queue.nextForegroundInstant.map { $0 - world.now > timeLimit } ?? true
    guard !showsContainers, isQuiet else { return nil }
    return !world.hasWorkAhead || isOverdue ? .watchExhausted : nil
  }
}

extension World {
  /// The time at which a watch of API objects reaches its limit.
  func endOfWatch(_ pid: Int) -> Instant {
    (process(pid)?.commandStartedAt ?? now) + ForegroundProcess.watchTimeout
  }
}
