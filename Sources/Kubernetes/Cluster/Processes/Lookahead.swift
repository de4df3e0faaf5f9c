import Files
import Simulation

/// The state of a run that continues past its waits, which keeps the cost of a long program linear.
///
/// Replaying the tape after each of N results would cost N². Shell loops avoid that by saving their
/// state at each iteration (`System.checkpoint`, `NestedLoop`). Any other program that has resumed
/// many times looks ahead: instead of suspending, it steps a private copy of the world until the
/// result arrives, and continues. The world is deterministic, so the real world reaches the same
/// states, and there it applies the recorded results (a `Forecast`) without running the program,
/// unless outside input has invalidated them. Each lookahead is several times as long as the tape,
/// so all replays together cost a constant multiple of one run. A few cases remain quadratic; see
/// "Growth" in docs/reference/performance.md.
///
/// Container programs and interactive shells often loop forever, and only the effort budget of a
/// line ends them. Their lookahead is *transparent*: it charges each result as a replay would, so
/// the budget runs out at the same event with or without it. It also stops when it costs more than
/// it saves, or when another long program resumes.
///
/// A wait does not always unwind the stack. Code that changes `System` while `Halt.suspended`
/// unwinds must therefore declare that change beforehand: see `visibleRunning`, `outerTraps` and
/// `pipeReaders`.
struct Lookahead: Sendable {
  /// The number of resumes before the first lookahead, and the minimum between two. Short replays are cheaper than
  /// simulating events twice.
  static let threshold: Int = 12
  /// The number of resumes before a container's first lookahead. Containers run in large numbers.
  static let containerThreshold: Int = 48
  /// The approximate cost of simulating an event, in steps.
  fileprivate static let costOfEvent: Int = 100
  /// The maximum command nesting for a lookahead, because the copy runs other programs on top of
  /// this program's stack.
  fileprivate static let levelLimit: Int = 16

  fileprivate var forecast: Forecast
  /// The point at which the program resumed last.
  fileprivate var point: ResumePoint
  fileprivate var waitsLeft: Int
  fileprivate var eventsLeft: Int
  /// A wait that takes more events than this costs more than the replay that it saves.
  fileprivate let eventsPerWait: Int
  /// The value of the copy's `totalEffort` at which the lookahead ends.
  fileprivate var effortLimit: Int
  fileprivate let isInContainer: Bool
  /// Set at the first wait.
  fileprivate var isTransparent: Bool = false
  /// The steps of the replays avoided so far, less the cost of the events in the copy.
  fileprivate var savings: Int = 0
  /// True if the copy did not deliver a result. The rest of the run is then discarded.
  fileprivate(set) var isAbandoned: Bool = false

  init(for process: Process, in world: World, cause: EventID) {
    forecast = Forecast(pid: process.id)
    point = ResumePoint(world, cause: cause)
    waitsLeft = 7 * process.resumeCount
    eventsLeft = 64 * waitsLeft
    eventsPerWait = 64 + 4 * process.resumeCount
    effortLimit = world.totalEffort + 2_000_000
    isInContainer = world.isLogged(process)
  }
}

extension System {
  /// Gets the result of the pending call from the private copy of the world, or suspends the
  /// program.
  mutating func lookAhead(past call: Syscall) throws(Halt) -> SyscallResult {
    guard canLookAhead(past: call), previewPipes(during: call), var state = lookahead.take()
    else { throw .suspended }
    defer { lookahead = state }
    state.isTransparent = state.isInContainer || interactiveShellDepth > 0
    seenFiles = nil
    while true {
      var result = RunResult(draining: &self)
      if state.isTransparent { result.chargedEffort = replayEffort }
      state.forecast.append(result, at: state.point)
      state.waitsLeft -= 1
      guard sharedWorld.wrappedValue.advance(past: result, &state) else { break }
      // A container that starts tools too quickly is resumed without a result, and repeats its
      // call.
      if state.isInContainer, case .startTool? = world.processes[pid].tape.pending { continue }
      guard world.processes[pid].tape.pending == nil,
        let answer = world.processes[pid].tape.answers.last
      else { break }
      disks = world.files
      tape.settle(answer)
      return answer
    }
    state.isAbandoned = true
    throw .suspended
  }

  private func canLookAhead(past call: Syscall) -> Bool {
    guard let lookahead, lookahead.waitsLeft > 0, lookahead.eventsLeft > 0, !hasShortTape,
      levels < Lookahead.levelLimit
    else { return false }
    // All results of a forecast are charged in the same way.
    if !lookahead.forecast.isEmpty, !lookahead.isInContainer,
      lookahead.isTransparent != (interactiveShellDepth > 0)
    {
      return false
    }
    switch call {
    case .diskFile, .diskFiles, .edit, .input, .stay: return false
    // The user is likely to type a line, which discards the forecast, before a container gets much further.
    case .sleep(let time, _): return !lookahead.isInContainer || time < .seconds(1)
    default: return true
    }
  }

  /// The forecast of a run whose final result is `last`; nil if it did not look past any wait.
  func forecast(endingWith last: RunResult) -> Forecast? {
    guard let lookahead, !lookahead.forecast.isEmpty else { return nil }
    var forecast = lookahead.forecast
    var last = last
    if lookahead.isTransparent { last.chargedEffort = effort.steps }
    // A replay skips finished parts, so only a replay can tell whether the effort limit is exceeded.
    if !lookahead.isAbandoned, !effort.isSpent { forecast.append(last, at: lookahead.point) }
    return forecast
  }
}

extension World {
  /// Applies a result to this private copy, and steps until the program is due to resume. Returns
  /// false if the lookahead must end.
  fileprivate mutating func advance(past result: RunResult, _ state: inout Lookahead) -> Bool {
    let pid = state.forecast.pid
    speculation = .awaiting(pid: pid, due: nil, isTransparent: state.isTransparent)
    apply(result, to: pid, cause: state.point.cause)
    state.savings += result.chargedEffort
    // An interactive shell keeps its limit, so that it does not run far beyond the budget of its line.
    if state.isInContainer { state.effortLimit += result.chargedEffort - result.effort }
    for _ in 0..<state.eventsPerWait {
      guard processes[pid].isRunning, totalEffort < state.effortLimit,
        case .awaiting(_, let due, _) = speculation
      else { return false }
      if let due {
        // The real world runs the program within the event, so nothing may have happened after that point.
        guard due == ResumePoint(self, cause: due.cause) else { return false }
        state.point = due
        return true
      }
      let before = totalEffort
      guard !state.isTransparent || state.savings > 0, advance() else { return false }
      state.eventsLeft -= 1
      state.savings -= Lookahead.costOfEvent + totalEffort - before
    }
    return false
  }
}
