import Answers
import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages
import Scoring
import Snapshots
import Timeline

/// Moves a lesson from step to step, prepares each step's world, and tells the learner what to do.
///
/// `phase` is the progress within the current step. A walk is a step that runs a command and pauses
/// at chosen events. `route` is the order of the steps, which differs from the lesson's when work
/// is resumed from another revision. A headless session replays for a grade and prints nothing.
extension Walkthrough {
  package var currentWalk: Walk? { if case .walk(let walk) = step.content { walk } else { nil } }
  package var currentTask: Task? {
    if case .task(let task) = step.content { incident?.task ?? task } else { nil }
  }
  var currentQuestion: Question? {
    switch step.content {
    case .predict(let question), .question(let question): question
    default: waitingPause?.prediction?.question
    }
  }

  /// Handles Enter: advances to the next pause or step, or repeats what the step is waiting for.
  mutating func proceed() {
    if phase == .asking || phase == .working, console.timeline.isInPast,
      consoleAtStepStart.snapshot.hasMoved(since: console.snapshot)
    {
      // The learner has gone back to before the step began.
      console.timeline.go(to: console.timeline.branch.tip)
      say(.note, Text("(You're back where you were.)", "（回到原来的位置。）"))
    }
    // The next step continues from the present, not from a point that the learner rewound to.
    if console.isRewound, currentPause == nil {
      console.timeline.go(to: console.timeline.branch.tip)
    }
    switch phase {
    case .reading:
      if currentWalk == nil { finishStep() } else { beginAnnouncedWalk() }
    case .paused(let pause):
      if returnToStop(pause) { return }
      guard walkState.isWaiting else { return walk(to: pause + 1) }
      guard let inspection = currentPause?.inspection else { return sayInstructions() }
      offer(inspection)
    case .asking: remindOfAnswer()
    case .working where currentTask?.script != nil: sayInstructions()
    case .working:
      if !isHeadless, let offer = offerToWait() {
        return say(.hint, offer)
      }
      say(
        .note,
        Message(
          "The task isn't solved yet. Type `done` to see what's missing, `hint` for help, or `skip` to move on.",
          "任务还没有完成。`hint` 给出提示，`done` 检查还缺什么，`skip` 直接跳过。"))
    case .over: finishStep()
    case .complete: sayComplete()
    }
  }

  /// Finishes the current step, and enters the next one or ends the lesson.
  mutating func finishStep() {
    if score.steps[index].state == .open { score.steps[index].settle(.right) }
    if isVisiting { return visitNextStep() }
    if let next = route.step(after: index) {
      if route.hasCarriedResults, next != index + 1 {
        restoreConsole(to: lesson.console(at: next, like: console))
      }
      enter(next)
    } else {
      phase = .complete
      closedQuestion = nil
      sayComplete()
    }
  }

  /// Begins a step. If the world lacks something that the step needs, it is first rebuilt from the
  /// solutions of the earlier steps.
  ///
  /// - Parameters:
  ///   - afterLine: false if this is the session's first page, which needs no blank line before it.
  ///   - isUntouched: true if the learner has typed nothing yet, so that the world needs no check.
  mutating func enter(_ stepIndex: Int, afterLine: Bool = true, isUntouched: Bool = false) {
    index = stepIndex
    incident = nil
    // A scenario's next step can continue an SSH session.
    if console.settings.homeHost == nil || !step.before.isEmpty { leaveMachines() }
    settleWorld()
    console.debugger.traceWalk = nil
    var wasRebuilt = false
    var report: StepScripts.Report = setUp()
    // If a recorded route skips the step that sets up a task, the task must not start out solved.
    let isPresolved =
      route.isRecorded && currentTask?.script == nil
      && currentTask?.checks.allHold(in: judged) == true
    // `needs` and `claims` are the checks that the step's commands and text rely on.
    if !isUntouched, isPresolved || !(step.needs + step.claims).allHold(in: judged) {
      restoreConsole(to: lesson.console(at: stepIndex, like: console))
      report = setUp()
      wasRebuilt = true
    }
    let isSetupIncomplete: Bool = takeSetupFailure()
    let obstacle: Incident.Obstacle? = beginIncident()
    beginStep()
    if afterLine { page { $0.verbatim(.text, "\n") } }
    let autostarts: Bool = currentWalk?.autostarts == true
    showText()
    show(report, isFirst: !afterLine)
    if isSetupIncomplete { say(.hint, Text.incompleteSetup) }
    if let obstacle { leaveUnchecked(obstacle) }
    if !autostarts { showPause() }
    if wasRebuilt {
      say(
        .note,
        Text(
          "(The cluster was missing something that this step needs, so it has been restored.)",
          "（这一步所需的东西已被改动；集群已恢复为课程应有的样子。）"))
    }
    guard autostarts else { return }
    page { $0.verbatim(.text, "\n") }
    beginWalk()
  }

  /// Ends the learner's SSH sessions, because a lesson's commands are meant for the learner's own
  /// machine.
  mutating func leaveMachines() {
    guard console.isAwayFromHome else { return }
    console.returnHome()
    if let host = console.settings.homeHost {
      return say(.note, Text("(The lesson continues on \(host).)", "（课程回到 \(host) 上继续。）"))
    }
    say(.note, Text("(The lesson continues on your workstation.)", "（课程回到你自己的机器上继续。）"))
  }

  /// Switches to the step's world if it has one, and runs its `before` commands and setup scripts.
  private mutating func setUp() -> StepScripts.Report {
    let scripts: StepScripts = step.scripts
    guard step.world != nil || !step.before.isEmpty else { return scripts.run(in: &console) }
    if let name = step.worldName, let world = step.world,
      consolesByWorldName[name]?.language != language
    {
      consolesByWorldName[name] = world.console(seed: console.seed, language)
    }
    restoreConsole(
      to: step.setUp(console, world: step.worldName.flatMap { consolesByWorldName[$0] }))
    return scripts.run(in: &console)
  }

  /// True if the step's setup failed, and not because of something that the learner has changed.
  private mutating func takeSetupFailure() -> Bool {
    guard !console.findings.setupProblems.isEmpty else { return false }
    console.findings.setupProblems = []
    return !isHeadless
      && !step.setUp(lesson.console(at: index, like: console)).findings.setupProblems.isEmpty
  }

  private mutating func beginStep() {
    console.resetUndoLimit()
    console.beginChanges()
    console.findings.beginStep()
    if isHeadless { console.timeline.reduceCheckpoints() }
    consoleAtStepStart = console
    consoleAfterExperiment = nil
    lastLine = ""
    truth = []
    closedQuestion = nil
    hints = HintState()
    advice = Advice()
    shownFolds = []
    stoppedClock = StoppedClock()
    walkState = WalkState()
    guards = TaskGuards(currentTask.flatMap(sharedGuards(of:)))
    switch step.content {
    case .text, .walk: phase = .reading
    case .predict(let question), .question(let question):
      phase = .asking
      truth = isHeadless ? runExperimentAhead(question) : question.right(in: console)
      score.steps[index].truth = truth.joined(separator: ", ")
    case .task: phase = .working
    }
  }

  /// Ends manual stepping, and runs the world until it is settled.
  mutating func settleWorld() {
    console.settings.isManual = false
    console.debugger.pause = nil
    console.settle()
    finishConsole()
  }

  /// Runs the console's current line to its end, without access to the disk.
  mutating func finishConsole() {
    console.finish { Console.noDisk($0) }
  }

  /// Replaces the console, keeping the learner's command history and display settings.
  mutating func restoreConsole(to other: Console) {
    var other = other
    other.typed = console.typed
    other.language = console.language
    other.debugger.hasSuggestedChanges = console.debugger.hasSuggestedChanges
    other.settings.columns = console.settings.columns
    other.settings.isAccessible = console.settings.isAccessible
    other.settings.isTerminal = console.settings.isTerminal
    other.debugger.traceWalk = nil
    other.resetUndoLimit()
    console = other
    guards.worldWasReplaced()
    stoppedClock = StoppedClock()
  }

  /// Shows the step's heading, its text and what to do, as `objective` does.
  mutating func showOpening() {
    showText()
    showPause()
  }

  private mutating func showText() {
    if let heading = lesson.partHeading(at: index) { say(.emphasis, heading) }
    let lesson = lesson
    let index = index
    let text = text
    let values = values
    let opening: [Block] = withoutTotals(text?.opening ?? [])
    page { page in
      page.rule(
        lesson: lesson.id, step: index + 1, of: lesson.steps.count, title: text?.title ?? "")
      page.show(opening, values)
    }
    showAlert()
  }

  /// Shows the walk's current pause, if there is one, and what to type.
  mutating func showPause() {
    if currentPause == nil { sayInstructions() } else { showStop() }
  }

  /// Tells the learner what to do next.
  mutating func sayInstructions() {
    switch phase {
    case .reading:
      if let walk = currentWalk {
        page { page in
          page.blank()
          page.commandLine(walk.run[0])
        }
        say(
          .note,
          Message(
            "(Press Enter to run it up to the first pause.)", "（按回车运行，停在第一个暂停处）",
            role: .terminalOnly))
      } else {
        sayHowToContinue(Message("(Press Enter to continue.)", "（按回车继续）", role: .terminalOnly))
      }
    case .paused: say(.note, pauseReminder)
    case .asking: remindOfAnswer()
    case .working where currentTask?.script != nil:
      say(
        .note,
        Message(
          "(Type `done` to check your work, or `skip` to move on.)",
          "（输入 `done` 检查，或输入 `skip` 跳过。）", role: .instruction))
    case .working:
      say(
        .note,
        Message(
          "(Your turn. If you're stuck, type `hint` or `skip`.)", "（轮到你了。需要时可用 `hint` 和 `skip`。）",
          role: .terminalOnly)
      )
    case .over:
      sayHowToContinue(
        Message(
          "(Press Enter to continue, or try a command.)", "（按回车继续，也可以自己试试）", role: .terminalOnly))
    case .complete: break
    }
  }

  /// Says which input is expected after an unknown command, which may have been meant for the lesson.
  mutating func sayWhatIsExpected() {
    switch phase {
    case .asking: if let question = currentQuestion { say(.note, remindersFor(question)) }
    case .paused: say(.note, pauseReminder)
    case .reading, .over:
      say(.note, Message("(Press Enter to continue.)", "（按回车继续。）", role: .terminalOnly))
    case .working, .complete: break
    }
  }

  package mutating func sayDone() {
    phase = .over
    sayInstructions()
  }

  /// The instruction for typing an answer in the question's form.
  func remindersFor(_ question: Question) -> Message {
    switch question.form {
    case .number: Message("(Type a number.)", "（请输入一个数字。）", role: .instruction)
    case .word: Message("(Type one word.)", "（请输入一个词。）", role: .instruction)
    case .list: Message("(Type the names.)", "（请输入名称。）", role: .instruction)
    case .choice:
      Message(
        "(Type \(choices.joined(separator: ", ", last: " or ")).)",
        "（请输入 \(choices.joined(separator: "、", last: " 或 "))。）", role: .terminalOnly)
    case .choices: Message("(Type every letter that applies.)", "（请输入所有符合的字母。）", role: .instruction)
    case .order: Message("(Type the letters in order.)", "（请按顺序输入字母。）", role: .instruction)
    case .match: Message("(Type pairs, such as 1b 2a.)", "（请输入配对，例如 1b 2a。）", role: .instruction)
    }
  }

  mutating func remindOfAnswer() {
    guard let question = currentQuestion else { return }
    say(.note, remindersFor(question))
    // Explain this only at the first prediction, because the later ones work the same way.
    guard index == lesson.steps.firstIndex(where: { $0.kind == .predict }) else { return }
    say(
      .note,
      Message(
        "(Guessing is free, and you can run any command first.)",
        "（猜错不扣分，也可以先运行命令看看。）", role: .instruction))
  }

  mutating func sayComplete() {
    if guidesStudy {
      say(
        .note,
        Message(
          "That's the end of the lesson, and your progress is unchanged. To take it for points, type \(unbroken: "open \(lesson.id)").",
          "本课到此结束，学习进度不变。要正式学习并计分，请输入 \(unbroken: "open \(lesson.id)")。"))
      return offerStudyChoices()
    }
    guard route.steps.first == 0 || route.hasCarriedResults else {
      return say(
        .note,
        Message(
          "That's the end of the lesson. You started in the middle, so your progress is unchanged. To take all of it, type \(unbroken: "open \(lesson.id)").",
          "本课到此结束。你是从中间开始的，因此学习进度不变。要完整学习本课，请输入 \(unbroken: "open \(lesson.id)")。"))
    }
    let start: Int = pendingSpans.count
    sayResult()
    if !isHeadless { pendingSpans.mark(from: start, as: .scorecard(.lesson, scorecard)) }
  }

  private mutating func sayResult() {
    if hasPassed {
      say(.right, Text("Lesson complete.", "本课完成。"))
    } else if score.steps.contains(where: { $0.state == .unchecked }) {
      say(
        .emphasis,
        Text("You finished this lesson, but some tasks could not be checked.", "本课已结束，但有些任务无法检查。"))
    } else {
      say(.emphasis, Text("You finished this lesson but didn't pass.", "本课已结束，但未通过。"))
    }
    if score.possible > 0 {
      say(
        .note,
        Text(
          "You scored \(score.points) of \(score.possible) points.",
          "任务得分：\(score.points)/\(score.possible)。"))
    }
    sayLosses()
    if !hasPassed {
      let needed = settings.passMark.needed(of: score.possible)
      say(
        .note,
        Message(
          "You need \(needed) (\(settings.passMark.percent)%) to pass. To start over, type \(unbroken: "open \(lesson.id)").",
          "通过需要 \(needed) 分（\(settings.passMark.percent)%）。\(unbroken: "open \(lesson.id)") 可从头再学一遍。"
        ))
    }
    offerToRetryPredictions()
    offerQuiz()
    if course?.isStandalone != true {
      say(
        .note,
        Message(
          "Type `interview` to practice this lesson's interview questions.",
          "`interview` 针对本课模拟面试：先自己说出答案，再对照。"))
    }
    offerGoal()
    if let next = nextLesson {
      say(
        .note,
        Message(
          "Next: \(next.title.english). Type \(unbroken: "open \(next.id)") to start it, or `quit` to exit.",
          "下一课：\(next.title.chinese)。\(unbroken: "open \(next.id)") 开始，`quit` 结束。"))
    } else {
      say(
        .note,
        Message(
          "You can keep experimenting with the cluster. Type `quit` to exit.",
          "集群还在，可以继续试；`quit` 结束。"))
    }
  }
}

extension [String] {
  /// Joins the elements with a different separator before the last, as in `a, b or c`.
  func joined(separator: String, last: String) -> String {
    guard let end = self.last, count > 1 else { return joined(separator: separator) }
    return dropLast().joined(separator: separator) + last + end
  }
}
