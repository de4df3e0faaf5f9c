import Cluster
import Resources
import Simulation

// Ends a polling loop early if it would run until the limit of its line.
extension Console {
  private enum LoopVerdict {
    case endless
    /// The loop ends, or the trial cannot tell.
    case mayEnd
  }

  /// Continues the trial of a loop that has reached the polling limit. Each of its events is a round, so Ctrl-C works.
  /// - Returns: false if the slice ended before the trial.
  mutating func tryLoop(of foreground: ForegroundProcess, _ slice: Slice) -> Bool {
    guard let poller = world.poller(for: foreground.pid),
      let poll = world.process(poller)?.poll?.wrappedValue, world.canLeaveLoop(poller)
    else {
      endOverdue(foreground.pid)
      return true
    }
    var foreground: ForegroundProcess = foreground
    foreground.start.triedPoll = poll.start
    let horizon: Instant = foreground.start.at + foreground.timeLimit
    guard
      var trial = running.loopTrial.take()?.wrappedValue
        ?? LoopTrial(of: poll, by: poller, in: world, until: horizon)
    else {
      running.lineStart.triedPoll = poll.start
      return true
    }
    let slice = Slice(lastRound: slice.lastRound, effort: trial.world.totalEffort)
    var verdict: LoopVerdict? = step(&trial, foreground)
    while verdict == nil, running.rounds < slice.lastRound, !slice.isSpent(in: trial.world) {
      running.rounds += 1
      verdict = step(&trial, foreground)
    }
    switch verdict {
    case .endless?: endOverdue(foreground.pid)
    case .mayEnd?: running.lineStart.triedPoll = poll.start
    case nil: running.loopTrial = Shared(wrappedValue: trial)
    }
    return verdict != nil
  }

  private func step(_ trial: inout LoopTrial, _ foreground: ForegroundProcess) -> LoopVerdict? {
    guard trial.isPolling else { return .mayEnd }
    switch foreground.state(in: trial.world) {
    case .running: return trial.step() ? nil : .mayEnd
    case .needsFile(let path):
      // A trial reads nothing new from the user's disk.
      guard
        let file = foreground.start.files[path]
          ?? running.filesRead.first(where: { $0.path == path })
      else { return .mayEnd }
      trial.world.supply(file)
      return nil
    case .overBudget: return .endless
    default: return .mayEnd
    }
  }
}
