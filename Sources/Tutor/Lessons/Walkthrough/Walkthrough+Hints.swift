import Console
import Judging
import LessonContent
import Markdown
import Messages
import Scoring
import Timeline
import Why

/// Hints, and what they cost. A hint with a `when` condition addresses a specific mistake, and one
/// without is general. `hidesSolution` is true while a teacher withholds solutions, and
/// `isPracticing` while the learner repeats a task that is already solved.
extension Walkthrough {
  /// Handles `hint`. It is free if the task only needs time to pass.
  mutating func hint() {
    if phase == .working {
      if let offer = offerToWait() { return say(.hint, offer) }
      explainFailure()
    }
    showNextHint()
  }

  /// Shows why the learner's last command failed, unless the task is to find the cause or a hint
  /// addresses it.
  mutating func explainFailure() {
    guard !isHeadless, !isDiagnosing, !lastLine.isEmpty, console.exit != 0,
      currentTask.flatMap(matchingHint) == nil,
      let cause = console.snapshot.answerToLastFailure
    else { return }
    page { $0.show(cause: cause) }
  }

  /// Shows the next hint, in this order: the free hints, the hint for the current mistake, the
  /// general hints, and finally the solution.
  mutating func showNextHint() {
    guard let task = currentTask, phase == .working else {
      guard phase == .asking else {
        return say(.note, Text("Press Enter to continue.", "按回车即可继续。"))
      }
      if show(part: "hint") { return }
      return say(
        .hint,
        Message(
          "Try it out: any command works here, and `undo` reverts it.",
          "试一试：任何命令都可以用，`undo` 可以撤销。"))
    }
    let general: [Task.Hint] = task.hints.filter(\.when.isEmpty)
    let relevant: [Task.Hint] = (matchingHint(of: task).map { [$0] } ?? []) + general
    let unseen: [Task.Hint] = relevant.filter { !score.steps[index].seenHints.contains($0.id) }
    if let hint = unseen.first(where: \.isFree) ?? unseen.first {
      return show(hint: hint, cost: hint.isFree ? Self.free : charge())
    }
    // Every hint has been shown, so only the solution is left.
    if hidesSolution {
      for hint in relevant { show(hint: hint, cost: Self.repeated) }
      return say(.note, .noMoreHints)
    }
    if task.lacksSolution { return sayThereIsNoSolution() }
    guard settings.isInteractive, !hasSeenSolution else { return showSolutionAsHint(task) }
    for hint in relevant { show(hint: hint, cost: Self.repeated) }
    confirmation = .solutionAsHint
    // Charge a copy, to quote the cost before the learner agrees to it.
    var trial: Walkthrough = self
    let cost: Text = trial.charge()
    page { $0.blank() }
    say(
      .note,
      Text(
        "There are no more hints. Show the solution\(cost.english)? (yes or no)",
        "没有更多提示了。要显示解答吗\(cost.chinese)？（yes 或 no）"))
  }

  var hasSeenSolution: Bool {
    score.steps[index].sawSolution || score.steps[index].sawSolutionAsHint
  }

  mutating func showSolutionAsHint(_ task: Task) {
    let cost: Text = hasSeenSolution ? Self.repeated : charge()
    if !isPracticing { score.steps[index].sawSolutionAsHint = true }
    say(.hint, Text("Solution\(cost.english):", "做法\(cost.chinese)："))
    showSolution(task)
  }

  /// The first hint whose condition holds, which addresses the learner's current mistake.
  func matchingHint(of task: Task) -> Task.Hint? {
    let judged = JudgedState(console, lastLine: lastLine, lastExit: console.exit)
    return task.hints.first { !$0.when.isEmpty && $0.when.allHold(in: judged) }
  }

  /// - Parameter cost: a remark in parentheses about the cost; empty for a hint that was not
  ///   requested.
  mutating func show(hint: Task.Hint, cost: Text = .none) {
    hints.didShow(hint.id)
    if !score.steps[index].seenHints.contains(hint.id) {
      score.steps[index].seenHints.append(hint.id)
    }
    page { $0.verbatim(.text, "\n") }
    say(.hint, Text("Hint\(cost.english):", "提示\(cost.chinese)："))
    if let incident, let index = Int(hint.id) {
      return page { $0.show(hint: incident.fault.hints[index]) }
    }
    guard !isHeadless, var blocks = text?.part("hint " + hint.id) else { return }
    if blocks.contains(where: { $0.inlines.contains(.code("undo")) }), !undoTakesBack(hint) {
      blocks = blocks.map { $0.replacing(.code("undo"), with: .code("reset")) }
    }
    page { [values] in $0.show(blocks, values) }
  }

  /// False if `undo` would take back something other than the mistake that a hint addresses.
  private func undoTakesBack(_ hint: Task.Hint) -> Bool {
    if hint.when.isEmpty { return true }
    var copy: Console = console
    let outcome = copy.run(console.reading(ofUndo: "undo") ?? "undo") { Console.noDisk($0) }
    guard outcome.exit == 0 else { return false }
    // A hint about the state must stop applying. One about a line needs that line to be undone,
    // unless the line failed because of the change before it.
    if hint.when.allHold(in: JudgedState(console)) {
      return !hint.when.allHold(in: JudgedState(copy))
    }
    return console.timeline.lines.first { $0.before >= copy.timeline.position }?.injection.line
      == lastLine
      || console.exit != 0
  }

  static let free = Text(" (free)", "（不扣分）")
  private static let repeated = Text(" (repeated, free)", "（重复显示，不扣分）")

  /// Counts a hint, and returns the remark about its cost. A task keeps its last point.
  private mutating func charge() -> Text {
    guard !isPracticing else { return Self.free }
    let before: Int = score.steps[index].worth
    score.steps[index].hints += 1
    let worth = score.steps[index].worth
    let possible = score.steps[index].possible
    guard worth < before, !guidesStudy else { return Self.free }
    return Text(
      " (costs 1 point, leaving \(worth) of \(possible))", "（扣 1 分，本题还可得 \(worth)/\(possible) 分）")
  }
}

extension Block {
  fileprivate func replacing(_ old: Inline, with new: Inline) -> Block {
    guard case .paragraph(let parts) = content else { return self }
    var block: Block = self
    block.content = .paragraph(parts.map { $0 == old ? new : $0 })
    return block
  }
}
