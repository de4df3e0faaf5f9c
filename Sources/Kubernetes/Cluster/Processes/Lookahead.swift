import Files
import Resources
import Simulation

/// The state of a run that continues past its waits, which keeps the cost of a long program linear.
///
/// Replaying the tape at each of N answers would cost N². Instead, a program that has resumed often steps its private copy
/// of the world until the answer arrives, and continues without suspending. The world is deterministic, so the real one
/// reaches the same states, and there it applies the recorded results (a `Forecast`) without running the program. Each
/// lookahead is several times as long as the tape, so all replays together cost a constant multiple of one run.
///
/// Code that changes `System` while `Halt.suspended` unwinds must declare that change beforehand, because a wait may not
/// unwind: see `visibleRunning`, `outerTraps` and `pipeReaders`.
struct Lookahead: Sendable {
  /// The number of resumes before the first lookahead, and the minimum between two. Short replays are cheaper than
  /// simulating events twice.
  static let threshold: Int = 12
  /// The copy runs other programs on top of this one's stack.
  fileprivate static let levelLimit: Int = 16

  fileprivate var forecast: Forecast
  /// The point at which the program resumed last.
  fileprivate var point: ResumePoint
  fileprivate var waitsLeft: Int
  fileprivate var eventsLeft: Int
  /// A wait that takes more events than this costs more than the replay that it saves.
  fileprivate let eventsPerWait: Int
  /// Bounds the work of all programs in the copy.
  fileprivate let effortLimit: Int
  /// True when the copy did not deliver an answer; the rest of the run is discarded.
  fileprivate(set) var isAbandoned: Bool = false

  init(for process: Process, in world: World, cause: EventID) {
    forecast = Forecast(pid: process.id)
    point = ResumePoint(world, cause: cause)
    waitsLeft = 7 * process.resumeCount
    eventsLeft = 64 * waitsLeft
    eventsPerWait = 64 + 4 * process.resumeCount
    effortLimit = world.labour + 2_000_000
  }
}

extension System {
  /// Gets the answer to the pending call from the private copy of the world, or suspends the program.
  mutating func lookAhead(past call: Call) throws(Halt) -> Answer {
    guard canLookAhead(past: call), previewPipes(during: call), var state = lookahead.take()
    else { throw .suspended }
    defer { lookahead = state }
    let result = RunResult(draining: &self)
    state.forecast.append(result, at: state.point)
    state.waitsLeft -= 1
    seenFiles = nil
    guard let answer = sharedWorld.wrappedValue.nextAnswer(after: result, &state) else {
      state.isAbandoned = true
      throw .suspended
    }
    disks = world.files
    tape.settle(answer)
    return answer
  }

  private func canLookAhead(past call: Call) -> Bool {
    // After a checkpoint the tape is short again.
    guard let lookahead, lookahead.waitsLeft > 0, lookahead.eventsLeft > 0, !hasCheckpointed,
      conversations == 0, levels < Lookahead.levelLimit
    else { return false }
    switch call {
    case .diskFile, .diskFiles, .edit, .input, .stay: return false
    default: return true
    }
  }

  /// The results of a run that ended with `last`; nil when it did not look past any wait.
  func forecast(endingWith last: RunResult) -> Forecast? {
    guard let lookahead, !lookahead.forecast.isEmpty else { return nil }
    var forecast = lookahead.forecast
    // A replay skips finished parts, so only a replay can tell whether the effort limit is exceeded.
    if !lookahead.isAbandoned, !effort.isSpent { forecast.append(last, at: lookahead.point) }
    return forecast
  }
}

extension World {
  /// Applies a result to this private copy and steps until the program is due again.
  fileprivate mutating func nextAnswer(after result: RunResult, _ state: inout Lookahead) -> Answer?
  {
    let pid = state.forecast.pid
    speculation = .awaiting(pid: pid, due: nil)
    apply(result, to: pid, cause: state.point.cause)
    for _ in 0..<state.eventsPerWait {
      guard processes[pid].isRunning, labour < state.effortLimit else { return nil }
      if case .awaiting(_, let point?) = speculation {
        // The real world runs the program within the event, so nothing may have happened after that point.
        guard point == ResumePoint(self, cause: point.cause), processes[pid].tape.pending == nil
        else { return nil }
        state.point = point
        return processes[pid].tape.answers.last
      }
      guard advance() else { return nil }
      state.eventsLeft -= 1
    }
    return nil
  }
}
