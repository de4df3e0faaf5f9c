import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Pictures
import Scoring
import Snapshots

extension Walkthrough {
  /// The index of the step on the screen: an earlier one after `previous`.
  package var itemIndex: Int { shownPause.map { pastPauses[$0].index } ?? index }
}

/// Chooses what to draw for the step or the pause on the screen, in a terminal or a web page.
///
/// A `Framing` is the author's list of subjects to draw; a step's `result` is its framing for after
/// it is done. A `Focus` adds what is known only at run time, such as the requests that were sent.
/// `shownPause` is set while `previous` shows an earlier screen from `pastPauses`.
extension Walkthrough {
  /// The pause on the screen: an earlier one after `previous`.
  package var shownWalkPause: Walk.Pause? {
    guard case .paused(let number) = shownPause.map({ pastPauses[$0].phase }) ?? phase
    else { return nil }
    return lesson.steps[itemIndex].walkPauses[number]
  }

  /// True if the step on the screen is done, and its picture may show the outcome.
  package var showsResult: Bool {
    (shownPause.map { pastPauses[$0].phase } ?? phase) == .over
      && (!settings.withholdsSolutions || [.predict, .walk].contains(lesson.steps[itemIndex].kind))
  }

  /// True while a picture of requests could give away an answer.
  package var hidesTraffic: Bool { isAsking && !isOnDetour }

  /// True if a picture of many requests could give away an answer. Such a stream shows the present,
  /// so it reveals a prediction only if requests decide the result.
  package var hidesStream: Bool {
    if isDiagnosing || waitingPause?.inspection?.command.runsNetworkClient == true { return true }
    guard isAsking, !isOnDetour, let question = currentQuestion else { return false }
    let lines: [String] = question.experiment + question.answerSource.commands.map(\.text)
    return step.kind == .question
      || lines.contains { $0.runsNetworkClient || $0.hasPrefix("load ") }
  }

  /// Adds the requests that were sent since the previous screen, if they answer a question or the
  /// picture asks for them.
  private func withTraffic(_ plain: Focus, of step: Step) -> Focus {
    var focus: Focus = plain
    focus.traffic = []
    focus.commands = []
    guard showsResult || shownWalkPause != nil else { return focus }
    // Find the screen that is shown and the one before it; the requests between them count.
    let shown: StepPhase = shownPause.map { pastPauses[$0].phase } ?? phase
    let screens: [PastPause] = pastPauses.filter { $0.index == itemIndex }
    let last: PastPause? = screens.prefix { $0.phase != shown }.last
    let end: Console = screens.first { $0.phase == shown }?.console ?? console
    focus.commands = end.snapshot.lastRuns(of: step.lines)
    var isAnswer: Bool = step.kind == .predict || step.kind == .question
    if case .paused(let number)? = last?.phase {
      isAnswer = step.walkPauses[number].prediction != nil
    }
    let isNamed: Bool = focus.framing?.namesTraffic == true
    let hasPath: Bool = focus.framing?.subjects.contains(where: \.sendsRequest) == true
    let hasOwnResult: Bool = showsResult && (step.result != nil || step.hasTextResult)
    // Unless the author asked for traffic, add it only to an answer with no picture of its own.
    guard isNamed || isAnswer && !hasPath && !hasOwnResult else { return focus }
    let start: TrafficMark =
      experimentStarts[itemIndex] ?? (last?.console ?? consoleAtStepStart).snapshot.trafficMark
    return focus.adding(
      end.snapshot.traffic(since: start, withBackground: isNamed))
  }

  /// The subjects of an open task's picture that did not exist when the task began. They count only
  /// if the task's text names them, because a missing object can be the fault that the learner has
  /// to find.
  private var goals: [Framing.Subject] {
    guard step.kind == .task, phase == .working, shownPause == nil, !step.isDiagnosis,
      let subjects = step.framing?.subjects,
      let blocks = lesson.text(in: language).step(step.id)?.opening
    else { return [] }
    let text: String = blocks.flatMap(\.inlines).map(\.words).joined(separator: " ")
    let start = Illustrator(consoleAtStepStart.snapshot, Focus())
    return subjects.filter { subject in
      guard let name = subject.name, !subject.sendsRequest else { return false }
      return text.contains(name) && !start.finds(subject)
    }
  }

  /// The requests that the goals of the task on the screen send; nil while an assignment withholds
  /// solutions.
  package var goalTraffic: GoalTraffic? {
    guard let task = currentTask, !isOnDetour, shownPause == nil, !hidesSolution else { return nil }
    var state: JudgedState = judged
    state.isGuarded = task.policy.isGuarded
    return state.traffic(of: task.goals.flatMap(\.checks))
  }

  /// True at a question that has nothing to draw.
  package var lacksSubject: Bool {
    let step: Step = lesson.steps[itemIndex]
    return !isOnDetour && step.kind == .question && step.scene == nil && focus.framing == nil
  }

  package var focus: Focus {
    guard !isOnDetour || shownPause != nil else { return Focus() }
    let step: Step = lesson.steps[itemIndex]
    // Prefer the framing of the result or the pause, then the step's, then a finished walk's last.
    let last: Framing? = phase == .over && shownPause == nil ? step.walkPauses.last?.framing : nil
    let specific: Framing? = showsResult ? step.result : shownWalkPause?.framing
    var focus: Focus = withTraffic(Focus(specific ?? step.framing ?? last), of: step)
    focus.goals = goals
    focus.stage.hidesCauses = isDiagnosing
    focus.stage.hasOpenTask = step.kind == .task && !showsResult
    // The stage is the set of subjects that a web page draws for this step.
    let stage: [Framing.Subject] = lesson.stage(ofStep: itemIndex)
    focus.stage.subjects = stage.isEmpty && focus.framing == nil ? nil : stage
    guard shownPause == nil, isAtPause else { return focus }
    focus.subject = console.world.journal[walkState.position.event].flatMap(
      console.snapshot.subject(of:))
    return focus.at(pausedChange?.change)
  }

  /// The scene that the pause or the step names, or `.focus` to show its picture. Nil leaves the
  /// choice to `Lesson.scene(ofStep:)`.
  package var namedScene: SceneKind? {
    let step: Step = lesson.steps[itemIndex]
    let pause: Walk.Pause? = shownWalkPause
    let isPacket: Bool = (pause?.scene ?? lesson.scene(ofStep: itemIndex)) == .packet
    // In order of precedence: a declared stage (except in a packet scene), the pause's scene, a
    // picture specific to this screen, the step's scene, and any other picture.
    if !isPacket, lesson.declaredStage(ofStep: itemIndex) != nil { return .focus }
    if let scene = pause?.scene { return scene }
    let focus: Focus = focus
    if pause?.framing != nil || focus.addsTraffic || showsResult && step.result != nil {
      return .focus
    }
    if let scene = step.scene { return scene }
    let isAfterEvent: Bool = (pause ?? (phase == .over ? step.walkPauses.last : nil))?.event != nil
    return focus.framing != nil || isAfterEvent || !isPacket && focus.stage.subjects != nil
      ? .focus : nil
  }
}
