import Simulation

/// A loop's state at the start of an iteration. On the tape, it replaces the results of all earlier
/// iterations.
package struct SavedIteration: Sendable {
  /// Distinguishes the loop from others that begin at the same position of the tape.
  fileprivate let number: Int
  fileprivate let state: any Sendable
  /// Restores the changes that the earlier iterations made to the `System`.
  fileprivate let restore: @Sendable (inout System) -> Void
}

/// A shell loop inside a program that must be replayed, such as `timeout` or `kubectl exec`.
///
/// A top-level loop saves its state at each iteration with `System.checkpoint` and resumes from
/// there, which keeps the tape short. A nested loop cannot, because the outer program has to run
/// again. It stores a `SavedIteration` on the tape instead, and a replay skips to that iteration.
/// Neither kind can save its state while a pipe or a command substitution captures its output.
package struct NestedLoop {
  /// If fewer steps than this precede a loop, a replay costs less than a `Lookahead`.
  fileprivate static let shortReplay: Int = 2_000

  fileprivate let number: Int
  /// The tape position at which the loop starts.
  fileprivate let start: Int
  /// The tape position at which the current iteration starts.
  fileprivate var iterationStart: Int
  fileprivate let replacesLookahead: Bool
  /// The state that an earlier run saved, from which this one continues.
  package fileprivate(set) var state: (any Sendable)?
}

extension System {
  /// Enters a loop, and skips to its last saved iteration. Returns nil if the loop cannot save its
  /// state, as when a replay must reproduce all of its output.
  package mutating func enterNestedLoop() -> NestedLoop? {
    // Captured output, and the output of a part that a replay skips, cannot be restored.
    guard captured.isEmpty, printedInPart == nil else {
      return nil
    }
    nestedLoopCount += 1
    // A transparent lookahead would charge for the iterations that a replay skips.
    var loop = NestedLoop(
      number: nestedLoopCount, start: tape.position, iterationStart: tape.position,
      replacesLookahead: effort.steps < NestedLoop.shortReplay || interactiveShellDepth > 0
        || world.process(pid).map { world.isLogged($0) } == true)
    guard case .iteration(let saved)? = tape.next, saved.number == loop.number else { return loop }
    _ = tape.perform(at: { .iteration(saved) })
    saved.restore(&self)
    loop.state = saved.state
    loop.iterationStart = tape.position
    return loop
  }

  /// Saves a loop's state. Call it before each iteration, with every variable outside `System` that
  /// the loop changes.
  package mutating func save(_ state: @autoclosure () -> any Sendable, in nested: inout NestedLoop?)
  {
    // An iteration that made no calls leaves nothing on the tape to replace.
    guard let loop = nested, tape.position > loop.iterationStart, captured.isEmpty,
      (try? checkEffort()) != nil
    else { return }
    skippedAnswers += tape.position - loop.start - 1
    tape.fold(
      from: loop.start,
      into: .iteration(SavedIteration(number: loop.number, state: state(), restore: restoration())))
    nested?.iterationStart = tape.position
    if loop.replacesLookahead { hasShortTape = true }
  }

  /// Returns a closure that restores the present state in a replay. The closure must not capture
  /// `self`, which holds a world.
  private func restoration() -> @Sendable (inout System) -> Void {
    let done = Process.Progress(
      output: pieces.count(.output) - base.output, error: pieces.count(.error) - base.error,
      writes: writeCount - base.writes)
    return {
      [
        context, session, outputSink, errorSink, standardInput, running, loops, depth,
        shellDepth = interactiveShellDepth, reasons, failure, untestedFailure, listing,
        lastLimitation,
        prefetched, hasWaited, signalsTaken, nestedLoopCount, skippedAnswers
      ] system in
      system.context = context
      system.session = session
      system.prefetched = prefetched
      system.outputSink = outputSink
      system.errorSink = errorSink
      system.standardInput = standardInput
      system.running = running
      system.loops = loops
      system.depth = depth
      system.interactiveShellDepth = shellDepth
      system.reasons = reasons
      system.failure = failure
      system.untestedFailure = untestedFailure
      system.listing = listing
      system.lastLimitation = lastLimitation
      system.hasWaited = hasWaited
      system.signalsTaken = signalsTaken
      system.nestedLoopCount = nestedLoopCount
      system.skippedAnswers = skippedAnswers
      system.pieces.skip(to: (system.base.output + done.output, system.base.error + done.error))
      system.writeCount = system.base.writes + done.writes
    }
  }
}
