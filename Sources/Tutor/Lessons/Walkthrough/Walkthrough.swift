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

/// A request that only the program driving a lesson can carry out.
package enum Handover: Hashable, Sendable {
  case open(String)
  /// `quiz`, `review`, `interview` or `exam`, with what follows it; then the lesson goes on.
  case practise(String, [String])
  case quit

  /// The option for the quiz at the end of a lesson.
  package static let shortQuiz: String = "--count=3"
}

/// A learner in a lesson: a value that takes lines, as the console does, and says what is to be printed.
///
/// Its output follows from lesson, seed, language, lines and files alone. Lines that are not lesson verbs go to the
/// console, whose world they change as they would anywhere.
package struct Walkthrough: Sendable {
  /// The pending question that a bare yes or no answers.
  enum Confirmation: Hashable, Sendable { case solution, solutionAsHint, reset }

  @Shared package private(set) var lesson: Lesson
  package let course: Course?
  package let glossary: Glossary
  package var console: Console
  package var score: Score
  /// Set when the learner asks for another lesson or for the end.
  package var handover: Handover?
  /// The console has the current language and terminal, so `surroundings` overrides those.
  var settings: SessionSettings
  /// True when `check` measures the pages as a terminal lays them out.
  let isMeasured: Bool
  package var shortcuts: ReplayShortcuts? = ReplayShortcuts()
  var route: StepRoute
  /// True when the lesson was opened at one step, apart from the learner's progress.
  package internal(set) var isStudying: Bool = false

  package var index = 0
  package var phase = StepPhase.reading
  /// The world as it was when the step began.
  @Shared package var beginning: Console
  /// The last line that went to the console.
  var lastLine = ""
  package var truth: [String] = []
  /// The world after the step's experiment, so that a headless replay runs it only once.
  @Shared var rehearsal: Console?
  /// By step, where its experiment began, after whatever the learner tried.
  var experimentStarts: [Int: TrafficMark] = [:]
  /// The worlds that have been built, by the name that steps give them.
  var namedWorlds: [String: Console]
  package internal(set) var guards = TaskGuards()
  package internal(set) var hints = HintState()
  var stoppedClock = StoppedClock()
  var advice = Advice()
  @Shared var closedQuestion: ClosedQuestion?
  /// A wrong prediction at a pause that the last line revealed.
  @Shared package internal(set) var missedGuess: MissedGuess?
  /// The numbers of the step's folded blocks that have been offered.
  var shownFolds: Set<Int> = []
  var confirmation: Confirmation?
  @Shared var detour: Detour?
  /// The console's line that is under way.
  var running: String?
  package var walkState = WalkState()
  @Shared var visit: Visit?
  /// Every pause so far; the last is the current one until the lesson is complete.
  package var pastPauses: [PastPause] = []
  var pieces: [Span] = []

  /// For a scenario: the result of its `ScenarioDryRun`, which the first page shows.
  let dryRunVerdict: Text?

  package init(
    _ lesson: Lesson, course: Course? = nil, glossary: Glossary = .empty, seed: UInt64 = 1,
    _ surroundings: SessionSettings = SessionSettings(), isMeasured: Bool = false,
    dryRunVerdict: Text? = nil
  ) {
    self.dryRunVerdict = dryRunVerdict
    self.isMeasured = isMeasured
    self.lesson = lesson
    self.course = course
    self.glossary = glossary
    settings = surroundings
    route = StepRoute(stepCount: lesson.steps.count)
    console = lesson.beginning(seed: seed, surroundings.language)
    namedWorlds = ["fresh": console]
    console.surroundings = surroundings
    beginning = console
    score = Score(lesson)
    enter(0, afterLine: false, isUntouched: true)
    keepPause(printedFrom: 0)
  }

  /// True while a scored step asks for a cause, also in a sandbox or a visit that began there.
  var isDiagnosing: Bool {
    step.isDiagnosis && step.points > 0 && [.asking, .working].contains(phase)
      || visit?.home.isDiagnosing == true
  }

  /// A shell's exit status for a command that it does not find.
  package static let notFound: Int32 = 127

  package var language: Language { console.language }
  var rules: Rules { settings.rules }
  var isHeadless: Bool { settings.isHeadless }
  package var step: Step { lesson.steps[index] }
  package var isComplete: Bool { (visit?.home.phase ?? phase) == .complete }
  /// True when the lesson is over and its points reach the mark.
  package var hasPassed: Bool {
    isFinished && settings.mark.isReached(by: keptScore.points, of: score.possible)
  }
  package var isFree: Bool { detour != nil }
  /// The index of the pause that `previous` is showing.
  var shownPause: Int? { detour?.shownPause }
  /// True when the learner traces a packet of their own choice, not the lesson's.
  var isFollowingOwnPacket: Bool { console.debugger.traceWalk.map { !$0.isOfLesson } ?? false }
  package var exit: Int32 { console.exit }

  /// `selectors 4/15 > `, or what is wanted.
  package var prompt: String {
    let marker: String = guidesStudy ? Text("(study) ", "（温习）")[language] : ""
    let place: String =
      "\(lesson.id) \(itemIndex + 1)/\(lesson.steps.count) \(marker)"
      + (isInPast || hasRewoundAsAsked ? console.pastMarker : "")
    let words =
      switch confirmation {
      case .solution?, .solutionAsHint?, .reset?: Text("yes or no? ", "yes 还是 no？ ")
      case nil where shownPause != nil: Text("earlier > ", "回看 > ")
      case nil where isFree: Text("free > ", "free > ")
      case nil where isFollowingOwnPacket: Text("trace > ", "trace > ")
      case nil where isAsking: Text("answer? ", "回答？ ")
      case nil: Text("> ", "> ")
      }
    if confirmation == nil, let shell = console.shellPrompt { return place + shell }
    guard let machine = console.promptElsewhere, confirmation == nil else {
      return place + words[language]
    }
    return place + machine + (words.english == "> " ? "" : words[language])
  }

  // MARK: Lines

  /// Takes a line; `advance` carries it on, `takeSpans` gives what is to be printed.
  package mutating func submit(_ line: String) {
    let line = line.trimmed
    let start = pieces.count
    defer { keepPause(printedFrom: start) }
    missedGuess = nil
    if confirm(line) { return }
    if isFollowingOwnPacket, ["", "next", "n", "back", "b", "c", "exit", "help"].contains(line) {
      // Enter advances the learner's trace until the packet arrives.
      console.submit(line)
      return collect()
    }
    if rules.revisesNavigation, isInPast, isLookingBack, Self.table.find(line)?.name == "next" {
      return returnToPresent()
    }
    if line == "exit", !console.isElsewhere, isFree || isVisiting { return comeBack() }
    if line == "exit", isLookingBack, case .paused(let pause) = phase, returnToStop(pause) {
      return
    }
    if let destination = studyHandover(for: line) {
      handover = destination
      return
    }
    // A shell in a container has its lines for itself, until exit.
    if console.shellPrompt == nil, takeAnswer(line) || perform(verb: line) { return }
    if waitingPause?.inspection != nil, !isFree, console.shellPrompt == nil,
      ["b", "c"].contains(line)
    {
      // These are short for back and continue, but here they are more likely meant as an answer.
      return sayWhatIsWanted()
    }
    if phase == .reading, !isFree, let command = currentWalk?.run.last,
      [line, console.expandingShortcut(in: line)].contains(command)
        || hasTerminalLayout && line.withoutContinuations.squeezed == command.squeezed
    {
      return goOn()
    }
    takeUpTrace()
    if refuseToGoBack(line) { return }
    running = line
    lastLine = line
    console.settings.hidesCauses = isDiagnosing
    console.settings.isLesson = true
    if !isHeadless { console.focus = focus }
    if line.prefix(while: { $0 != " " }) == "why" { console.findings.unmetGoal = unmetGoal }
    console.submit(resolvingRewind(line))
    console.findings.unmetGoal = nil
  }

  /// Carries on with the console's line, for so many events at most.
  package mutating func advance(events limit: Int) -> Advance {
    guard let line = running else { return .finished }
    let reached = console.advance(events: limit)
    let mistakes: [String] = console.drainNotes(onlyMistakes: true)
    advice.hold(mistakes: mistakes, limitations: console.drainNotes())
    collect()
    guard case .finished = reached else { return reached }
    let end: Int = pieces.count
    running = nil
    takeUpTrace()
    advise(.spelling) { $0.guide(after: line) }
    if exit == Self.notFound, !isFree { advise(.reminder) { $0.sayWhatIsExpected() } }
    let start = pieces.count
    judgeInspection(by: line)
    // A state that the learner has only rewound to is not an attempt.
    if console.isRewound { guards.timelineWasRewound() } else { judge(after: line) }
    keepPause(printedFrom: start)
    giveAdvice(afterOutputAt: end)
    return .finished
  }

  package mutating func takeSpans() -> [Span] {
    defer { pieces = [] }
    return pieces
  }

  package mutating func supply(file path: String, _ text: String?, problem: String) {
    console.supply(file: path, text, problem: problem)
  }

  package mutating func supply(deferred file: DeferredFile) { console.supply(deferred: file) }

  package mutating func endLine(at cutoff: Cutoff?) { console.endLine(at: cutoff) }

  package mutating func supply(edited text: String?, problem: String) {
    console.supply(edited: text, problem: problem)
  }

  /// Ctrl-C.
  package mutating func interrupt() {
    confirmation = nil
    guard running != nil else { return }
    console.interrupt()
    collect()
    giveAdvice(afterOutputAt: pieces.count)
    running = nil
  }

  mutating func collect() {
    for piece in console.drainPieces() {
      pieces.append(Span(piece))
      if walkState.isWaiting { walkState.output += piece.text }
    }
  }
}
