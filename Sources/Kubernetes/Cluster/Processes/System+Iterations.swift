import Simulation

/// A loop at the start of an iteration. On the tape, it replaces the answers of all earlier iterations.
package struct SavedIteration: Sendable {
  /// Tells the loop from others that begin at the same position of the tape.
  fileprivate let number: Int
  fileprivate let state: any Sendable
  /// Repeats what the earlier iterations have done to the `System`.
  fileprivate let restore: @Sendable (inout System) -> Void
}

/// A loop that cannot make checkpoints, because the program around it, such as `timeout` or `kubectl exec`, has to run again.
package struct NestedLoop {
  /// The most steps before a loop for which a replay costs less than a `Lookahead`.
  fileprivate static let shortReplay: Int = 2_000

  fileprivate let number: Int
  /// The loop's first answer on the tape, and the first one of the current iteration.
  fileprivate let start: Int
  fileprivate var iterationStart: Int
  fileprivate let replacesLookahead: Bool
  /// The state that an earlier run saved, from which this one continues.
  package fileprivate(set) var state: (any Sendable)?
}

extension System {
  /// Enters a loop, and skips to its last saved iteration. Nil where a replay has to produce all of the output again.
  package mutating func enterNestedLoop() -> NestedLoop? {
    guard captured.isEmpty, printedInPart == nil, context.switches.savesIterations else {
      return nil
    }
    nestedLoopCount += 1
    // A transparent lookahead would charge for the iterations that a replay skips.
    var loop = NestedLoop(
      number: nestedLoopCount, start: tape.position, iterationStart: tape.position,
      replacesLookahead: effort.steps < NestedLoop.shortReplay || conversations > 0
        || world.process(pid).map { world.isLogged($0) } == true)
    guard case .iteration(let saved)? = tape.next, saved.number == loop.number else { return loop }
    _ = tape.perform(at: { .iteration(saved) })
    saved.restore(&self)
    loop.state = saved.state
    loop.iterationStart = tape.position
    return loop
  }

  /// Call it before an iteration, with every variable that the loop changes outside the `System`.
  package mutating func save(_ state: @autoclosure () -> any Sendable, in nested: inout NestedLoop?)
  {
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

  /// It must not capture `self`, which holds a world.
  private func restoration() -> @Sendable (inout System) -> Void {
    let done = Process.Progress(
      output: pieces.count(.output) - base.output, error: pieces.count(.error) - base.error,
      writes: writeCount - base.writes)
    return {
      [
        context, session, outputSink, errorSink, standardInput, running, loops, depth,
        conversations, reasons, failure, untestedFailure, listing, lastLimitation, prefetched,
        hasWaited, signalsTaken, nestedLoopCount, skippedAnswers
      ] system in
      (system.context, system.session, system.prefetched) = (context, session, prefetched)
      (system.outputSink, system.errorSink, system.standardInput) = (
        outputSink, errorSink, standardInput
      )
      (system.running, system.loops) = (running, loops)
      (system.depth, system.conversations) = (depth, conversations)
      (system.reasons, system.failure, system.untestedFailure) = (reasons, failure, untestedFailure)
      (system.listing, system.lastLimitation) = (listing, lastLimitation)
      (system.hasWaited, system.signalsTaken) = (hasWaited, signalsTaken)
      (system.nestedLoopCount, system.skippedAnswers) = (nestedLoopCount, skippedAnswers)
      system.pieces.skip(to: (system.base.output + done.output, system.base.error + done.error))
      system.writeCount = system.base.writes + done.writes
    }
  }
}
