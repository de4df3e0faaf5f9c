import Cluster
import Machines
import Messages
import Narration
import Simulation
import Snapshots
import Timeline
import Typography

// Runs read-only lines and debugger commands (*verbs*), which take no simulated time and leave
// nothing to undo. To find out whether a line is read-only, the console first runs it on a copy of
// the world. That `ReadOnlyTrial` is called a *look*.
extension Console {
  /// Continues the trial run of a line; a line that turns out not to be read-only is run for real.
  mutating func advance(_ look: ReadOnlyTrial) -> Advance? {
    var look = look
    switch look.run() {
    case .wantsFile(let path):
      running.activity = .looking(look)
      return .wantsFile(path)
    // Time must pass, so run the line for real, and mark what has changed since its last run.
    case .readOnly where !isClockPaused:
      running.filesRead = look.files
      start(look.line, isMarked: true)
    case .readOnly:
      running.pieces += settings.isTerminal ? marked(look.pieces, of: look.line) : look.pieces
      running.exit = look.exitStatus
      collectNotes(from: look.world.limitations)
      if let line = look.ended(at: timeline.position) { remember(line, in: look.world) }
      keepShellState(of: look)
      running.activity = .idle
    case .hasSideEffects:
      running.filesRead = look.files
      leaveTrace()
      start(look.line)
    }
    return nil
  }

  /// A line's output, with marks on what has changed since the line was last typed.
  private mutating func marked(_ output: [PrintedText], of line: String) -> [PrintedText] {
    guard output.allSatisfy({ !$0.isError }) else { return output }
    let text = output.map(\.text).joined()
    let marked = outputHistory.marked(text, of: line, with: changeMark)
    return marked == text ? output : [PrintedText(marked)]
  }

  /// Saves a finished process's output for comparison with the command's next run.
  /// - Returns: true if this method is responsible for the process's output, which it buffers until
  ///   the process ends and then prints with the changed lines marked.
  mutating func compareOutput(_ pid: Int) -> Bool {
    guard case (pid, let isHeld)? = running.comparedProcess, let process = world.process(pid) else {
      return false
    }
    guard !process.isRunning else { return isHeld }
    running.comparedProcess = nil
    let output = marked(
      process.output.map { PrintedText($0.text, isError: $0.stream == .error) }, of: process.line)
    if isHeld {
      running.pieces += output
      running.taken = process.output.count
    }
    return isHeld
  }

  /// The mark after an output line that has changed since it was last shown.
  var changeMark: OutputHistory.Mark {
    guard !settings.isAccessible else {
      return .init(sign: Text("(changed)", "（有变化）")[language], legend: "")
    }
    let legend = Text(
      "(◂ marks the lines that changed since you last ran this command.)\n",
      "（◂ 标出自上次运行这条命令以来有变化的行。）\n")
    return .init(sign: "◂", legend: legend[language])
  }

  /// Copies the variables, working directory and `$?` from a trial run into the real world.
  private mutating func keepShellState(of look: ReadOnlyTrial) {
    let place = look.context.place
    let before = place == .workstation ? promptSession : world.shellSession(at: place)
    var after = look.shellSession
    guard after != before else { return }
    if timeline.isInPast {
      // A read-only line in the past must not start a new branch.
      after.status = before.status
      if after == before { return }
    }
    if place == .workstation { debugger.keptDefinitions = nil }
    timeline.inject(.remember(look.shellSession, place))
  }

  /// A verb's output, wrapped between words to the terminal's width.
  func laidOut(_ outcome: Outcome) -> Outcome {
    guard settings.isTerminal else { return outcome }
    let fold = { (text: String) in
      text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
        let indent = String(line.prefix { $0 == " " })
        // A line in parentheses is prose. Any other line is a row, and gets a hanging indent.
        let isRemark = line.first == "(" || line.first == "（"
        return String(line).folded(
          width: settings.columns, continuation: isRemark ? "" : indent + "    ",
          keeping: outcome.commands)
      }
      .joined(separator: "\n")
    }
    var folded = Outcome(out: fold(outcome.out), err: fold(outcome.err), exit: outcome.exit)
    folded.tinted = outcome.tinted
    folded.form = outcome.form
    return folded
  }

  /// Runs a verb and returns its output. During a trace, read-only verbs see the world at the packet's current hop.
  mutating func outcome(of verb: any ConsoleVerb, _ arguments: [String]) -> Outcome {
    guard let hopWorld = worldAtHop, verb.onlyLooks else { return verb.run(arguments, &self) }
    var copy = self
    copy.timeline = Timeline(hopWorld)
    if !(verb is PictureVerb) { copy.debugger.traceWalk = nil }
    return verb.run(arguments, &copy)
  }

  /// The world at the traced packet's current hop; nil when no packet is traced.
  var worldAtHop: World? {
    guard let frame = debugger.traceWalk?.scene else { return nil }
    var copy = timeline.world
    copy.show(frame.machines, at: frame.at)
    return copy
  }

  /// True if the learner has done anything other than run read-only commands.
  package var hasActed: Bool {
    var past = timeline
    return timeline.branches.count > 1
      || timeline.branch.injections.enumerated().contains { index, item in
        guard case .line(let line, let context) = item.injection else {
          return item.injection.line != nil
        }
        past.go(to: TimelinePosition(events: item.events, injections: index))
        return !snapshot.isReadOnly(line, context, in: past.world)
      }
  }

  /// Makes everything so far permanent: `undo` does not go back past this point.
  package mutating func resetUndoLimit() {
    debugger.undoLimit = timeline.position
    debugger.undone = []
  }
}
