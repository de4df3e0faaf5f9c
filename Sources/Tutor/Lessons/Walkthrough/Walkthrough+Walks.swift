import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Messages
import Narration
import Timeline

/// Walks: steps that run commands, and stop simulated time at the changes that the lesson names.
///
/// A walk's `run` lines start it, and its `then` lines run one by one while a pause's event has not
/// happened. `console.debugger.pause` acts as a breakpoint, and is cleared when it is hit.
/// `walkState.stop` records the timeline position of the last pause, because the learner may rewind.
extension Walkthrough {
  mutating func beginWalk() {
    guard let walk = currentWalk, let last = walk.run.last else { return }
    for line in walk.run.dropLast() { show(line) }
    walkState = WalkState(
      position: WalkState.Position(event: console.world.journal.count - 1),
      startedAt: console.world.now, remainingLines: walk.then)
    if case .hop(let words) = walk.pauses[0].stop { return goTo(hop: words, 0, walk) }
    leaveMachines()
    console.settings.isManual = true
    console.debugger.pause = walk.pauses[0].event
    start(last)
    run(to: 0, walk)
  }

  /// Starts a walk whose first command is already on the screen. The command is printed again only
  /// if other output came in between.
  mutating func beginAnnouncedWalk() {
    let start: Int = pendingSpans.count
    let announced: String? = lastLine.isEmpty ? currentWalk?.run.first : nil
    beginWalk()
    guard let announced,
      let end = pendingSpans[start...].firstIndex(where: {
        $0.source == .endOfPassage(.command(announced))
      })
    else { return }
    pendingSpans.removeSubrange(start...end)
  }

  private mutating func start(_ line: String) {
    walkState.earlyLines = []
    page { $0.commandLine(line) }
    console.submit(line)
  }

  /// Runs to the pause with this index. An index past the last pause ends the walk.
  mutating func walk(to pause: Int) {
    guard let walk = currentWalk else { return }
    guard pause < walk.pauses.count else { return endWalk() }
    if case .hop(let words) = walk.pauses[pause].stop { return goTo(hop: words, pause, walk) }
    // A command that was typed at the last pause may already have let the event happen.
    if let match = position(of: walk.pauses[pause].event) { return arrive(at: pause, walk, match) }
    console.debugger.pause = walk.pauses[pause].event
    console.proceed()
    run(to: pause, walk)
  }

  /// Runs the walk's commands until the pause's event happens. If it does not, skips to a later
  /// pause whose event has happened, or ends the walk as failed.
  private mutating func run(to pause: Int, _ walk: Walk) {
    while true {
      finishConsole()
      // A fault command returns at once, before its effects, so let the world settle.
      if console.debugger.pause != nil {
        console.settle()
        finishConsole()
      }
      collectIndented()
      guard console.debugger.pause != nil, !walkState.remainingLines.isEmpty else { break }
      start(walkState.remainingLines.removeFirst())
    }
    console.debugger.pause = nil
    if let match = position(of: walk.pauses[pause].event) {
      showPendingOutput(at: pause, walk)
      arrive(at: pause, walk, match)
    } else if walk.pauses[(pause + 1)...].contains(where: { position(of: $0.event) != nil }) {
      walkState.guess = nil
      self.walk(to: pause + 1)
    } else {
      sayItDidNotHappen()
      endWalk()
    }
  }

  mutating func sayItDidNotHappen() {
    walkState.guess = nil
    walkState.hasFailed = true
    // Only the built-in course is known to pass `kubestep check`. In any other course the lesson
    // may be at fault, unless the learner typed other commands.
    guard
      lesson.definition.file.files?.isBuiltIn == true
        || !console.typed.allSatisfy(step.lines.contains)
    else {
      return say(
        .note,
        Text(
          "The expected event didn't happen. kubestep check tells the lesson's author why.",
          "预期的事件没有发生。课程作者可以用 kubestep check 查看原因。"))
    }
    say(
      .note,
      Message(
        "The expected event didn't happen, because the cluster was changed along the way. Type `reset` to restart the step.",
        "这里没有发生，因为途中改动了别的东西。`reset` 可重新开始这一步。"))
  }

  /// The first match after a position, by default after the last pause.
  func position(of pattern: EventPattern?, after start: WalkState.Position? = nil)
    -> WalkState.Position?
  {
    guard let pattern else { return nil }
    let world: World = console.world
    let start: WalkState.Position = start ?? walkState.position
    for number in stride(from: max(0, start.event), to: world.journal.count, by: 1) {
      guard let entry = world.journal[number] else { continue }
      guard pattern.change != nil else {
        if number > start.event, pattern.matches(entry, world) {
          return WalkState.Position(event: number)
        }
        continue
      }
      for (index, change) in ChangeReader.changes(in: entry, of: world).enumerated() {
        let position = WalkState.Position(event: number, change: index)
        if position > start, pattern.matches(change, world) { return position }
      }
    }
    return nil
  }

  private mutating func arrive(at pause: Int, _ walk: Walk, _ position: WalkState.Position) {
    phase = .paused(pause)
    // If the learner let time run past the event, rewind to it, because the pause's text describes
    // that moment.
    if position.event + 1 < console.world.journal.count {
      console.timeline.go(toEvent: position.event + 1)
    }
    walkState.stop = (console.timeline.branchIndex, console.timeline.position, walkState.position)
    walkState.position = position
    console.resetUndoLimit()
    beginPause(walk.pauses[pause])
    showStop()
  }

  /// Handles Enter after `back` or `rewind` by returning to the pause. Returns false if the walk
  /// should continue instead.
  mutating func returnToStop(_ pause: Int) -> Bool {
    guard let walk = currentWalk else { return false }
    if case .hop = walk.pauses[pause].stop { return returnToHop(walk, pause) }
    guard let stop = walkState.stop else { return false }
    let timeline = console.timeline
    if timeline.branchIndex == stop.branch, timeline.position < stop.position {
      console.timeline.go(to: stop.position)
      // After an inspection that rewinds, the learner has asked to continue.
      guard walkState.isWaiting || walk.pauses[pause].inspection == nil else { return false }
      showStop()
      return true
    }
    guard !timeline.includes(stop.position, of: stop.branch) else { return false }
    // The lesson sent the learner to the past, so it does not ask them to rewind again.
    guard walkState.isWaiting || walk.pauses[pause].inspection?.target == nil else { return false }
    // The learner has started another branch in the past, so search for the event again. It may not
    // happen.
    walkState.position = min(stop.from, WalkState.Position(event: timeline.position.events - 1))
    self.walk(to: pause)
    return true
  }

  mutating func endWalk() {
    walkState.isWaiting = false
    console.settings.isManual = false
    console.debugger.pause = nil
    if console.isPaused {
      console.proceed()
      finishConsole()
      collectIndented()
    }
    walkState.earlyLines = []
    for line in walkState.remainingLines { show(line) }
    walkState.remainingLines = []
    settleWorld()
    collectIndented()
    judgeGuess()
    if text?.part("explain") != nil {
      page { $0.verbatim(.text, "\n") }
      show(part: "explain")
      sayDone()
    } else if walkState.hasFailed {
      sayDone()
    } else {
      finishStep()
    }
  }

  /// Runs one of the lesson's own commands in the learner's world, and shows it. Returns its
  /// output.
  ///
  /// - Parameter staysOnMachine: true to run it in the current SSH session instead of ending that.
  @discardableResult
  mutating func show(_ line: String, staysOnMachine: Bool = false) -> String {
    if !staysOnMachine { leaveMachines() }
    if isHeadless, line.isReportCommand { return "" }
    if let count = shortcuts?.omittedLoads, line.isReportCommand, line.hasPrefix("load ") {
      shortcuts?.omittedLoads = count + 1
      return ""
    }
    page { $0.commandLine(line) }
    console.settings.columns -= Page.outputIndent
    console.perform(line)
    console.settings.columns += Page.outputIndent
    finishConsole()
    return collectIndented()
  }
}
