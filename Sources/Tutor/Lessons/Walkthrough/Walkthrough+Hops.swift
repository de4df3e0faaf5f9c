import Console
import LessonContent
import Narration

/// Walks (steps that run a command and pause along the way) that follow a packet. The trace runs on
/// a copy of the world, and pauses at the hops that the lesson names.
///
/// A `TraceWalk` is a cursor over the packet's hops, and `walkState.hop` is the hop of the current
/// pause. `go(to: [], from: hop)` names no words to match, so it moves to that very hop.
extension Walkthrough {
  /// Advances to the next hop that matches all the words, and pauses there.
  mutating func goTo(hop words: [String], _ pause: Int, _ walk: Walk) {
    if pause == 0, let line = walk.run.last { page { $0.commandLine(line) } }
    guard var trace = openTrace(walk), trace.go(to: words, from: pause == 0 ? 0 : walkState.hop + 1)
    else {
      sayItDidNotHappen()
      return endWalk()
    }
    walkState.hop = trace.position
    phase = .paused(pause)
    console.debugger.traceWalk = trace
    beginPause(walk.pauses[pause])
    showStop()
  }

  /// Shows the picture of the walk's current hop.
  mutating func showHop(_ walk: Walk) {
    guard !isHeadless, var trace = openTrace(walk), trace.go(to: [], from: walkState.hop) else {
      return
    }
    let text: TintedText = console.page(of: trace, details: currentPause?.details)
    page { $0.add(.picture(text.plain)) { $0.verbatim(.output, tinted: "\(text)\n") } }
  }

  /// Handles Enter after `back` by returning to the lesson's hop. Returns false if the learner is
  /// already at or past it.
  mutating func returnToHop(_ walk: Walk, _ pause: Int) -> Bool {
    guard let trace = console.debugger.traceWalk, trace.position < walkState.hop else {
      return false
    }
    console.debugger.traceWalk = nil
    resumeTrace()
    showStop()
    return true
  }

  /// Reopens the lesson's trace at its current hop after the learner's commands have closed it, so
  /// that further commands see the packet's position.
  mutating func resumeTrace() {
    guard case .paused(let pause) = phase, console.debugger.traceWalk == nil, !isOnDetour,
      let walk = currentWalk, case .hop = walk.pauses[pause].stop,
      var trace = openTrace(walk), trace.go(to: [], from: walkState.hop)
    else { return }
    console.debugger.traceWalk = trace
  }

  /// Traces the walk's packet in the current world. The trace is marked as the lesson's, so that
  /// Enter advances the lesson.
  private mutating func openTrace(_ walk: Walk) -> TraceWalk? {
    guard let line = walk.run.last else { return nil }
    // The world has not changed if no command was typed since the last hop.
    if case .paused = phase, lastLine.isEmpty, let open = console.debugger.traceWalk,
      open.isStartedByLesson
    {
      return open
    }
    var copy = console
    copy.debugger.traceWalk = nil
    copy.clearStops()
    _ = copy.run(line) { (nil, "there is no file \($0)") }
    copy.debugger.traceWalk?.isStartedByLesson = true
    return copy.debugger.traceWalk
  }
}
