import Console
import Judging
import LessonContent
import Messages
import Narration
import Resources
import Scoring
import Simulation
import Snapshots
import TranscriptFormat

/// A request that only the driver can carry out, because it leaves the session.
package enum Handover: Hashable, Sendable {
  /// Opens `LESSON` or `LESSON@STEP`.
  case open(String)
  /// Runs `quiz`, `review`, `interview` or `exam` with these arguments, and then resumes the
  /// lesson.
  case practise(String, [String])
  case quit

  /// The option for the quiz at the end of a lesson.
  package static let shortQuiz: String = "--count=3"
}

/// The session of a lesson. It wraps a `Console`, and leads the learner through the steps.
///
/// `submit` handles confirmations, answers and tutor commands itself. Every other line goes to the
/// console, and changes its world as it would in the sandbox. After the line has finished,
/// `advance` judges the task or the inspection.
///
/// Invariants:
/// - The output is determined by the lesson, the seed, the settings, the lines and the files.
/// - `phase` is the progress within the step at `index`, and `score.steps` has one entry for each
///   step of the lesson.
/// - Checks and previews run on copies of the console, so they do not change the learner's world.
/// - A headless session renders no pages, but must earn the same score.
///
/// Visits, guards, hints and free play are separate values in `State`, each with its own
/// transitions. Commands are rows of a `CommandTable`. The extensions fall into these groups:
///
/// - Moving between steps: `Steps` (start here), `Parts`, `Route`, `Resuming`.
/// - Walks: `Walks`, `Hops`, `Pauses`, `Stops`, `PausedChange`, `Output`.
/// - Questions: `Answers`, `Explanation`.
/// - Tasks: `Tasks`, `Guards`, `Hints`, `Incidents`, `Scripts`, `Waiting`, `Placeholders`, `Why`.
/// - Leaving the current step: `Previous`, `Visits`, `Study`.
/// - Commands and text: `Commands`, `Guidance`, `Lists`, `Details`, `Losses`, `Pages`,
///   `Withholding`.
/// - The session protocols: `Session`, `Pictures`, `Anticipation`, and the `Prompt` folder.
package struct Walkthrough: Sendable {
  /// The pending question that a bare yes or no answers.
  enum Confirmation: Hashable, Sendable { case solution, solutionAsHint, reset }

  @Shared package private(set) var lesson: Lesson
  package let course: Course?
  package let glossary: Glossary
  package var console: Console
  package var score: Score
  /// Set when the learner asks for another session or quits.
  package var handover: Handover?
  /// The language and the terminal settings in this copy may be stale, because the console owns
  /// them.
  var settings: SessionSettings
  package var shortcuts: ReplayShortcuts? = ReplayShortcuts()
  var route: StepRoute
  /// True if the lesson was opened at one step for study, which does not affect saved progress.
  package internal(set) var isStudying: Bool = false

  /// The index of the current step.
  package var index = 0
  package var phase = StepPhase.reading
  /// The console as it was when the step began.
  @Shared package var consoleAtStepStart: Console
  /// The last line that went to the console.
  var lastLine = ""
  /// The correct answer to the current question.
  package var truth: [String] = []
  /// The console after the step's experiment, saved so that a headless replay runs it only once.
  @Shared var consoleAfterExperiment: Console?
  /// By step index, the point at which the experiment began, after any commands of the learner.
  var experimentStarts: [Int: TrafficMark] = [:]
  /// A console for each world that has been built, by the name that steps use for the world.
  var consolesByWorldName: [String: Console]
  package internal(set) var guards = TaskGuards()
  package internal(set) var hints = HintState()
  /// The current step's incident.
  @Shared var incident: Incident?
  /// The IDs of the faults of the incidents so far, oldest first.
  var incidentFaults: [String] = []
  var stoppedClock = StoppedClock()
  var advice = Advice()
  @Shared var closedQuestion: ClosedQuestion?
  /// A wrong prediction at a pause that the last line revealed.
  @Shared package internal(set) var missedGuess: MissedGuess?
  /// The numbers of the step's `<details>` elements whose summaries have been shown.
  var shownFolds: Set<Int> = []
  var confirmation: Confirmation?
  @Shared var detour: Detour?
  /// The line that the console is running.
  var runningLine: String?
  package var walkState = WalkState()
  @Shared var visit: Visit?
  /// Every point at which the lesson has waited for the learner. The last is the current one until
  /// the lesson is complete.
  package var pastPauses: [PastPause] = []
  /// The output that `takeSpans` has not returned yet.
  var pendingSpans: [Span] = []

  /// For a scenario: the result of its `ScenarioDryRun`, which the first page shows.
  let dryRunVerdict: Text?

  package init(
    _ lesson: Lesson, course: Course? = nil, glossary: Glossary = .empty, seed: UInt64 = 1,
    _ settings: SessionSettings = SessionSettings(),
    dryRunVerdict: Text? = nil
  ) {
    self.dryRunVerdict = dryRunVerdict
    self.lesson = lesson
    self.course = course
    self.glossary = glossary
    self.settings = settings
    route = StepRoute(stepCount: lesson.steps.count)
    console = lesson.beginning(seed: seed, settings.language)
    consolesByWorldName = ["fresh": console]
    console.sessionSettings = settings
    consoleAtStepStart = console
    score = Score(lesson)
    enter(0, afterLine: false, isUntouched: true)
    keepPause(printedFrom: 0)
  }

  /// True while a scored step asks the learner to find a cause, including during free play or a
  /// visit that began at that step.
  var isDiagnosing: Bool {
    step.isDiagnosis && step.points > 0 && [.asking, .working].contains(phase)
      || visit?.savedLesson.isDiagnosing == true
  }

  /// A shell's exit status for a command that it does not find.
  package static let notFound: Int32 = 127

  package var language: Language { console.language }
  var isHeadless: Bool { settings.isHeadless }
  package var step: Step { lesson.steps[index] }
  package var isComplete: Bool { (visit?.savedLesson.phase ?? phase) == .complete }
  /// True if the graded work is finished and the score reaches the pass mark.
  package var hasPassed: Bool {
    isFinished && settings.passMark.isReached(by: keptScore.points, of: score.possible)
  }
  package var isOnDetour: Bool { detour != nil }
  /// The index of the pause that `previous` is showing.
  var shownPause: Int? { detour?.shownPause }
  /// True if the learner is tracing a packet of their own choice rather than the lesson's.
  var isFollowingOwnPacket: Bool {
    console.debugger.traceWalk.map { !$0.isStartedByLesson } ?? false
  }
  package var exit: Int32 { console.exit }

  /// The prompt, such as `selectors 4/15 > `. Its end shows what input is expected.
  package var prompt: String {
    let marker: String = guidesStudy ? Text("(study) ", "（温习）")[language] : ""
    let position: String =
      "\(lesson.id) \(itemIndex + 1)/\(lesson.steps.count) \(marker)"
      + (isInPast || hasRewoundAsAsked ? console.pastMarker : "")
    let words =
      switch confirmation {
      case .solution?, .solutionAsHint?, .reset?: Text("yes or no? ", "yes 还是 no？ ")
      case nil where shownPause != nil: Text("earlier > ", "回看 > ")
      case nil where isOnDetour: Text("free > ", "free > ")
      case nil where isFollowingOwnPacket: Text("trace > ", "trace > ")
      case nil where isAsking: Text("answer? ", "回答？ ")
      case nil: Text("> ", "> ")
      }
    if confirmation == nil, let shell = console.shellPrompt { return position + shell }
    guard let machine = console.promptElsewhere, confirmation == nil else {
      return position + words[language]
    }
    return position + machine + (words.english == "> " ? "" : words[language])
  }

  // MARK: Lines

  /// Accepts an input line. Call `advance` to run it, and `takeSpans` to get the output.
  package mutating func submit(answer: SessionInput.Answer) {
    let start: Int = pendingSpans.count
    defer { keepPause(printedFrom: start) }
    missedGuess = nil
    guard !confirm(answer.text), let question = currentQuestion else { return }
    take(answer, to: question)
  }

  package mutating func submit(_ line: String) {
    let line = line.trimmed
    let start = pendingSpans.count
    defer { keepPause(printedFrom: start) }
    missedGuess = nil
    if confirm(line) { return }
    if isFollowingOwnPacket, ["", "next", "n", "back", "b", "c", "exit", "help"].contains(line) {
      // Enter advances the learner's trace until the packet arrives.
      console.submit(line)
      return collect()
    }
    if isInPast, isLookingBack, Self.table.find(line)?.name == "next" {
      return returnToPresent()
    }
    if line == "exit", !console.isElsewhere, isOnDetour || isVisiting {
      return leaveDetourOrVisit()
    }
    if line == "exit", isLookingBack, case .paused(let pause) = phase, returnToStop(pause) {
      return
    }
    if let destination = studyHandover(for: line) {
      handover = destination
      return
    }
    // A shell in a container receives every line until it exits.
    if console.shellPrompt == nil, takeAnswer(line) || perform(verb: line) { return }
    if waitingPause?.inspection != nil, !isOnDetour, console.shellPrompt == nil,
      ["b", "c"].contains(line)
    {
      // These are short for back and continue, but here they are more likely meant as an answer.
      return sayInstructions()
    }
    // Typing the walk's announced command starts the walk, as Enter does.
    if phase == .reading, !isOnDetour, let command = currentWalk?.run.last,
      [line, console.expandingShortcut(in: line)].contains(command)
        || line.withoutContinuations.squeezed == command.squeezed
    {
      return proceed()
    }
    resumeTrace()
    if refuseToGoBack(line) { return }
    runningLine = line
    lastLine = line
    console.settings.hidesCauses = isDiagnosing
    console.settings.isLesson = true
    if !isHeadless { console.focus = focus }
    if line.prefix(while: { $0 != " " }) == "why" { console.findings.unmetGoal = unmetGoal }
    console.submit(resolvingRewind(line))
    console.findings.unmetGoal = nil
  }

  /// Continues the console's line for at most `limit` events, and judges it once it has finished.
  package mutating func advance(events limit: Int) -> Advance {
    guard let line = runningLine else { return .finished }
    let state = console.advance(events: limit)
    let mistakes: [String] = console.drainNotes(onlyMistakes: true)
    advice.hold(mistakes: mistakes, limitations: console.drainNotes())
    collect()
    guard case .finished = state else { return state }
    let end: Int = pendingSpans.count
    runningLine = nil
    resumeTrace()
    advise(.spelling) { $0.guide(after: line) }
    if exit == Self.notFound, !isOnDetour { advise(.reminder) { $0.sayWhatIsExpected() } }
    let start = pendingSpans.count
    judgeInspection(by: line)
    // A state that the learner has only rewound to is not an attempt.
    if console.isRewound { guards.timelineWasRewound() } else { judge(after: line) }
    keepPause(printedFrom: start)
    giveAdvice(afterOutputAt: end)
    return .finished
  }

  package mutating func takeSpans() -> [Span] {
    defer { pendingSpans = [] }
    return pendingSpans
  }

  package mutating func supply(file path: String, _ text: String?, problem: String) {
    console.supply(file: path, text, problem: problem)
  }

  package mutating func supply(deferred file: DeferredFile) { console.supply(deferred: file) }

  package mutating func endLine(at cutoff: Cutoff?) { console.endLine(at: cutoff) }

  package mutating func supply(edited text: String?, problem: String) {
    console.supply(edited: text, problem: problem)
  }

  /// Handles Ctrl-C.
  package mutating func interrupt() {
    confirmation = nil
    guard runningLine != nil else { return }
    console.interrupt()
    collect()
    giveAdvice(afterOutputAt: pendingSpans.count)
    runningLine = nil
  }

  /// Moves the console's pending output to the lesson's output.
  mutating func collect() {
    for piece in console.drainPieces() {
      pendingSpans.append(Span(piece))
      if walkState.isWaiting { walkState.output += piece.text }
    }
  }
}
