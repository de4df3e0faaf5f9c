import Console
import Judging
import LessonContent
import Messages
import Scoring
import Simulation
import Timeline

/// Tasks, which are judged by the state of the world rather than by the commands that were typed.
///
/// A task has goals or a verify script. Its `guards` are general requirements, such as breaking
/// nothing else.
extension Walkthrough {
  /// Runs after each console line. Finishes the task if it is solved, and otherwise looks for an
  /// automatic hint.
  mutating func judge(after line: String) {
    guard let task = currentTask, phase == .working, !isOnDetour else { return }
    // If a guard failed at this same timeline position, the line changed nothing and it still fails.
    guard !guards.areViolated(at: console.timeline.position) else { return }
    var cache: OutputCache = [:]
    func hold(_ checks: [Check], in judged: JudgedState) -> Bool {
      Shortcut.sharedOutput.isEnabled
        ? checks.allHold(in: judged, &cache) : checks.allHold(in: judged)
    }
    if task.script == nil {
      var judgment = Judgment(
        of: task.goals.map(\.checks), in: judged, stopsAtFailure: true, &cache)
      let known: [SharedGuard] = guards.violations.map(\.kind)
      applyGuards(to: &judgment)
      if judgment.isSolved { return solved() }
      if !guards.violations.isEmpty, guards.violations.map(\.kind) != known {
        page { $0.verbatim(.text, "\n") }
        say(.wrong, Text("Not yet.", "还没有完成。"))
        listViolations()
      }
      // The author's hints assume that a goal is unmet.
      guard guards.violations.isEmpty else { return }
    }
    advise(.reminder) { $0.mentionStoppedClock(after: line) }
    // A mistyped command is not an attempt.
    guard console.exit != Self.notFound else { return }
    let judged = JudgedState(console, lastLine: line, lastExit: console.exit)
    // The checks ran on the learner's own machine, but hint conditions run on the current one, so
    // the cached output does not apply.
    if console.isAwayFromHome { cache = [:] }
    var isExplained: Bool = false
    // Find a hint that appears automatically (`isPrompt`), applies now and has not appeared yet.
    let found = task.hints.first { hint in
      guard hint.isPrompt, !hint.when.isEmpty, hold(hint.when, in: judged) else { return false }
      if hints.appearedUnasked(hint.id) {
        isExplained = true
        return false
      }
      // While an earlier hint still explains the state, show only a hint that depends on this
      // command.
      return !isExplained || !hold(hint.when, in: JudgedState(console))
    }
    advise(.placeholder) { $0.explainPlaceholders() }
    guard let hint = found else { return }
    score.steps[index].attempts += 1
    hints.didAppearUnasked(hint.id)
    advise(.hint) { $0.show(hint: hint) }
  }

  /// True in a task that is solved already, whose points no longer change.
  var isPracticing: Bool { score.steps[index].state == .right }

  mutating func solved() {
    score.steps[index].attempts += 1
    if !isPracticing { score.steps[index].settle(.right) }
    page { $0.verbatim(.text, "\n") }
    say(.right, Message("Solved.", "完成。", role: .success))
    show(part: "solved")
    showPostmortem()
    sayDone()
  }

  /// Ends a task whose check could not run.
  mutating func leaveUnchecked(_ limitation: Limitation) {
    if !isPracticing {
      score.steps[index].settle(.unchecked)
      score.steps[index].reason = limitation.subject[language]
    }
    page { $0.sayNotChecked(limitation) }
    sayDone()
  }

  /// Handles `done`, which checks the task and lists what is missing, at no cost.
  mutating func done() {
    // Allow another check, which may not need the unsimulated feature now that the state has
    // changed.
    if phase == .over, score.steps[index].state == .unchecked { phase = .working }
    guard let task = currentTask, phase == .working else {
      return say(.note, Text("There is no task to check here.", "这里没有需要检查的任务。"))
    }
    if let script = task.script { return verify(with: script) }
    var judgment: Judgment = task.judgment(in: judged)
    applyGuards(to: &judgment)
    if judgment.isSolved { return solved() }
    if let limitation = judgment.limitation, !judgment.hasFailedGoal {
      return leaveUnchecked(limitation)
    }
    score.steps[index].attempts += 1
    let offer: Message? = isHeadless ? nil : offerToWait()
    say(offer == nil ? .wrong : .note, Text("Not yet.", "还没有完成。"))
    let language = language
    let values = values
    let showsDifferences = !hidesExpectedValues && offer == nil
    page { page in
      for (parts, unmet) in task.goals.checklist(judgment, language) {
        page.item(page.checkbox(unmet.isEmpty), parts, values, unmet.isEmpty ? .right : .text)
        guard showsDifferences, let goal = unmet.first else { continue }
        page.list(judgment.evidence(ofGoal: goal, hiding: task.solution))
      }
    }
    listViolations()
    guard guards.violations.isEmpty else { return }
    if let hint = matchingHint(of: task) { return show(hint: hint) }
    guard let offer else { return explainFailure() }
    say(.hint, offer)
  }

  mutating func showSolution(_ task: Task) {
    for part in isHeadless ? [] : SolutionPart.all(of: task.solution, from: consoleAtStepStart) {
      page { $0.show(part) }
    }
    say(
      .note,
      Message(
        "(Type it yourself, or type `skip` to have it run for you.)", "（请自己输入，或用 `skip` 代为执行。）"))
  }

  /// Handles `solution`, which asks for confirmation because it forfeits the step's points.
  mutating func solution() {
    if hidesSolution, phase == .working || phase == .asking {
      say(.note, .solutionsWithheld)
      return say(
        .note,
        Message("Type `hint` for help, or `skip` to move on.", "可以输入 `hint` 获取提示，或输入 `skip` 跳过。"))
    }
    guard let task = currentTask, phase == .working else {
      if phase == .asking { return skipQuestion() }
      return say(.note, Text("There is nothing to solve here.", "这里没有要解答的题目。"))
    }
    if task.lacksSolution { return sayThereIsNoSolution() }
    // Skip the confirmation only in an interactive session. Piped input has its reply on the next
    // line.
    if settings.isInteractive, isPracticing || hasSeenSolution { return showSolutionAsHint(task) }
    if guidesStudy {
      score.steps[index].sawSolution = true
      return showSolution(task)
    }
    confirmation = .solution
    say(
      .note,
      Text(
        "You lose this step's points if you view the solution. Show it? (yes or no)",
        "显示解答会失去这一步的分数。要显示吗？（yes 或 no）"))
  }

  package func warning(beforeSkip line: String) -> Text? {
    guard Self.table.find(line.trimmed)?.name == "skip", phase == .working, !isOnDetour,
      !isVisiting,
      !isPracticing, !guidesStudy, console.shellPrompt == nil, !score.steps[index].sawSolution,
      case let worth = score.steps[index].worth, worth > 0
    else { return nil }
    let points: String = worth == 1 ? "1 point" : "\(worth) points"
    return Text(
      "You lose this task's \(points) if you skip it. Skip it? (yes or no)",
      "跳过会失去这个任务的 \(worth) 分。要跳过吗？（yes 或 no）")
  }

  /// Handles `skip` at a task by running the solution.
  mutating func skipTask(_ task: Task) {
    if !isPracticing {
      score.steps[index].sawSolution = !task.lacksSolution
      score.steps[index].settle(.skipped)
    }
    if task.lacksSolution {
      say(.note, Text("Skipped. Later steps may depend on this one.", "已跳过。后面的步骤可能依赖这一步。"))
      return sayDone()
    }
    if console.differs(from: consoleAtStepStart) { restoreConsole(to: consoleAtStepStart) }
    reveal {
      $0.run(solution: task.solution)
      $0.page { $0.verbatim(.text, "\n") }
      $0.show(part: "solved")
      $0.showPostmortem()
    }
    sayDone()
  }

  private mutating func run(solution lines: [String]) {
    let parts: [SolutionPart] =
      isHeadless ? lines.map(SolutionPart.command) : SolutionPart.all(of: lines, from: console)
    var isFirst: Bool = true
    for part in parts {
      let start: Int = pendingSpans.count
      for line in part.lines {
        show(line, staysOnMachine: !isFirst)
        isFirst = false
      }
      // Present the commands of a file edit as the edit itself, instead of their output.
      guard case .edit = part else { continue }
      pendingSpans.removeSubrange(start...)
      page { $0.show(part) }
    }
  }
}
