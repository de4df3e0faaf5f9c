import Console
import LessonContent
import Narration

/// Walks along a trace: the packet is followed on a copy of the world, to the hops that have names.
extension Walkthrough {
  /// Goes on to the next hop with all the words.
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

  /// The page of the hop where the walk is.
  mutating func showHop(_ walk: Walk) {
    guard !isHeadless, var trace = openTrace(walk), trace.go(to: [], from: walkState.hop) else {
      return
    }
    let text: TintedText = console.page(of: trace, details: currentPause?.details)
    page { $0.add(.picture(text.plain)) { $0.verbatim(.output, tinted: "\(text)\n") } }
  }

  /// Enter after `back`: returns to the lesson's hop; false when the learner is already there or beyond.
  mutating func returnToHop(_ walk: Walk, _ pause: Int) -> Bool {
    guard let trace = console.debugger.traceWalk, trace.position < walkState.hop else {
      return false
    }
    console.debugger.traceWalk = nil
    takeUpTrace()
    showStop()
    return true
  }

  /// Follows the lesson's packet again where the learner's lines had left it: what they look at is where the packet is.
  mutating func takeUpTrace() {
    guard case .paused(let pause) = phase, console.debugger.traceWalk == nil, !isFree,
      let walk = currentWalk, case .hop = walk.pauses[pause].stop,
      var trace = openTrace(walk), trace.go(to: [], from: walkState.hop)
    else { return }
    console.debugger.traceWalk = trace
  }

  /// The trace as the world now gives it; Enter stays the lesson's.
  private mutating func openTrace(_ walk: Walk) -> TraceWalk? {
    guard let line = walk.run.last else { return nil }
    // The world has not changed if no command was typed since the last hop.
    if case .paused = phase, lastLine.isEmpty, let open = console.debugger.traceWalk,
      open.isOfLesson
    {
      return open
    }
    var copy = console
    copy.debugger.traceWalk = nil
    copy.clearStops()
    _ = copy.run(line) { (nil, "there is no file \($0)") }
    copy.debugger.traceWalk?.isOfLesson = true
    return copy.debugger.traceWalk
  }
}
