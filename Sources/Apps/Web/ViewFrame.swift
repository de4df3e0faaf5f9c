import Cluster
import Console
import CourseFormat
import Inspection
import LessonContent
import Lessons
import Messages
import Narration
import Pictures
import Scoring
import Simulation
import Snapshots
import Timeline
import Tree

/// The state of a session after one input line, or at its opening, as the web view shows it.
///
/// A frame keeps copies of the session and does its work on demand, so making one is cheap. Servers
/// render frames on a separate thread, so input never waits for a picture.
///
/// A transcript page computes an object's details, the text that `inspect` shows, again only when
/// `DetailsTracker` reports a change. If you make `inspect` depend on more state, add that state to
/// `DetailsTracker`.
package struct ViewFrame: Sendable {
  /// The most newly created objects to list, which is more than any scene draws individually.
  private static let createdLimit: Int = 2_000

  /// The number of inputs so far, so 0 for the session's opening.
  package let number: Int
  package let input: String
  let session: any Session
  /// The session of the previous frame.
  private let earlier: (any Session)?
  private let choice: ViewChoice
  /// Cached, because finding the requests of a task's goals runs the goals' commands.
  private let deferredFocus: Deferred<Focus>
  /// The card ID of the Service for which the page wants a stream of sample requests. It is honored
  /// only in the sandbox.
  package var streamedService: String?
  /// True if the page has a prompt, at which the picture's controls can type.
  package var hasPrompt: Bool = false

  package init(_ session: any Session, input: String, previous: ViewFrame?) {
    number = previous.map { $0.number + 1 } ?? 0
    self.input = input
    self.session = session
    earlier = previous?.session
    let choice = ViewChoice(session, after: previous.map { ($0.session, $0.choice) })
    self.choice = choice
    deferredFocus = Deferred { choice.focus(in: session) }
  }

  /// The snapshot whose world is shown.
  package var snapshot: Snapshot { session.console.snapshot }
  /// The snapshot of the previous frame.
  package var previousSnapshot: Snapshot? { startsIncident ? nil : earlier?.console.snapshot }
  package var language: Language { session.sessionSettings.language }

  /// The scene to show: never `docker`, which is a variant of `cluster`.
  package var scene: SceneKind {
    if choice.isFocused { return .focus }
    if session.builtConsole?.debugger.traceWalk != nil { return .packet }
    let kind: SceneKind = choice.overview ?? snapshot.suitableScene
    return kind == .docker ? .cluster : kind
  }

  /// The frame's entry in the timeline.
  package var summary: Value {
    [
      "n": .int(Int64(number)), "input": .string(input), "step": step,
      "scene": .string(scene.rawValue),
    ]
  }

  /// The whole frame; `Data/js/types/frame.d.ts` describes it.
  package var tree: Value {
    var cache = SceneCache()
    return tree(with: changes, scenes, &cache)
  }

  var scenes: Scenes {
    snapshot.scenes(since: visibleStart?.console.snapshot, isAboutDocker: isAboutDocker)
  }

  func tree(with changes: FrameChanges?, _ scenes: Scenes, _ cache: inout SceneCache) -> Value {
    let snapshot = snapshot
    var tree = summary
    tree["prompt"] = .string(session.prompt)
    tree["command"] = .string(command)
    tree["language"] = .string(language.rawValue)
    tree["event"] = .int(Int64(snapshot.eventCount))
    tree["time"] = .string(snapshot.clock(snapshot.world.now))
    tree["cluster"] = scenes.cluster.tree
    tree["objects"] = scenes.objects.tree
    tree["requests"] = .array(scenes.requests)
    let focus: Focus = focus
    tree["packet"] = snapshot.packetScene(
      &cache, pings: scene == .packet ? focus.pings : [], hasOpenTask: focus.stage.hasOpenTask)
    let graph: CardGraph = Illustrator(snapshot, focus.at(snapshot.steppedChange)).graph
    graph.write(to: &tree)
    if hasPrompt { tree["controls"] = controls(of: graph, scenes) }
    let illustrator = Illustrator(snapshot, Focus())
    let created: [VisibleChange.Subject] =
      visibleStart.map { snapshot.creations(since: $0.console.snapshot) } ?? []
    tree["created"] = .array(
      created.suffix(Self.createdLimit).map { .string(illustrator.id(of: $0)) })
    tree["choosesView"] = choice.isAsked ? true : nil
    tree["isFramed"] = .bool(focus.framing?.subjects.isEmpty == false || focus.addsTraffic)
    tree["isNewWorld"] = earlier != nil && previousSnapshotOfWorld == nil ? true : nil
    let lacksSubject: Bool =
      session.quizQuestion.map { $0.world == nil || !illustrator.hasWorkloads }
      ?? session.asLesson?.lacksSubject == true
    tree["isBlank"] = lacksSubject && !choice.hasRunCommand ? true : nil
    tree["part"] = session.asLesson?.lessonPosition.map {
      .int(Int64($0.lesson.partRange(ofStep: session.itemIndex).lowerBound))
    }
    tree["pause"] = session.asLesson?.shownWalkPause.map { .string($0.id) }
    changes?.add(to: &tree, language)
    return tree
  }

  /// `PictureControls` in `Data/js/types/viewer.d.ts`; nil in an exam, or while a cause is withheld.
  private func controls(of graph: CardGraph, _ scenes: Scenes) -> Value? {
    guard !session.mode.isRestricted, !snapshot.hidesCauses else { return nil }
    return [
      "cards": snapshot.controls(pictured: graph.order, scenes),
      "sleep": .string(snapshot.timeControlLine), "onlyInserts": .bool(isScored),
    ]
  }

  /// True while a command can cost points.
  private var isScored: Bool {
    guard let lesson = session.asLesson else { return session.mode != .sandbox }
    return !lesson.isOnDetour && !lesson.showsResult && lesson.lessonPosition?.step.points != 0
  }

  /// The terminal picture that stepping through time or along a packet trace prints, if any.
  package var printedPicture: String? {
    guard session.pendingWorld == nil else { return nil }
    return session.console.debugger.traceWalk.map { session.console.page(of: $0).plain }
      ?? snapshot.steppedChange.map { snapshot.picture(at: $0).plain }
  }

  private var focus: Focus {
    var focus: Focus = deferredFocus.value
    if session.mode == .sandbox { focus.stage.service = streamedService }
    return focus
  }

  /// True if drawing the frame's picture requires sending a request in a copy of the world.
  var sendsRequest: Bool {
    ((focus.framing?.subjects ?? []) + (focus.stage.subjects ?? [])).contains(where: \.sendsRequest)
  }

  /// Sets the fields `picture` and `links` of `tree`.
  ///
  /// - Parameter isReverted: true if `snapshot` is later than `change`, so that the objects must be
  ///   read from its store's history.
  func addPicture(
    to tree: inout Value, in snapshot: Snapshot, at change: VisibleChange?, isReverted: Bool = false
  ) {
    let illustrator = Illustrator(snapshot, focus.at(change), revertedTo: isReverted ? change : nil)
    illustrator.graph.write(to: &tree)
  }

  var changes: FrameChanges {
    FrameChanges(session, snapshot, since: visibleStart.map { ($0, $0.console.snapshot) })
  }

  /// The state from which this frame's visible changes start; nil if a hidden setup came between.
  private var visibleStart: (any Session)? {
    if startsIncident { return nil }
    guard earlier?.itemIndex != session.itemIndex else { return earlier }
    return session.asLesson?.beforeAutostart ?? (hasHiddenSetup ? nil : earlier)
  }

  static func tree(of scenes: Scenes, at change: VisibleChange) -> Value {
    [
      "cluster": scenes.cluster.tree, "objects": scenes.objects.tree,
      // A fault is not an event, so the last event has nothing to do with it.
      "requests": .array(change.event == nil ? [] : scenes.requests),
    ]
  }

  /// Like `details(of:)`, but just after the change at `index`, and compared with the change before
  /// it.
  package func details(of id: String, atChange index: Int) -> Value? {
    let steps = changes.steps
    guard steps.indices.contains(index) else { return nil }
    let change: VisibleChange = steps[index].change
    let before: Snapshot? =
      steps.last { $0.change.position < change.position }.map { snapshot.moved(to: $0.change) }
    var cache = DetailsCache()
    return snapshot.moved(to: change).details(of: id, since: before ?? previousSnapshot, &cache)?
      .tree
  }

  var isAboutDocker: Bool { (choice.overview ?? snapshot.suitableScene) == .docker }

  /// An object's YAML, its changes since the previous frame and its `why` text; nil for an unknown
  /// ID.
  package func details(of id: String) -> Value? {
    var cache = DetailsCache()
    return snapshot.details(of: id, since: previousSnapshot, &cache)?.tree
  }

  private var step: Value {
    guard let lesson = session.asLesson?.lessonPosition?.lesson else { return .null }
    let index = session.itemIndex
    let id = lesson.steps[index].id
    return [
      "id": .string(id), "title": .string(lesson.text(in: language).step(id)?.title ?? id),
      "number": .int(Int64(index + 1)), "count": .int(Int64(lesson.steps.count)),
    ]
  }

  /// The command whose effects the frame shows, whoever typed it. Hidden setup is never named.
  private var command: String {
    guard let previousSnapshot = visibleStart?.console.snapshot else { return "" }
    let isWalk = session.asLesson?.lessonPosition?.step.kind == .walk
    return snapshot.lastCommand(since: previousSnapshot, mayBeOlder: isWalk) ?? ""
  }

  /// The snapshot of the previous frame; nil if the input began a step or a question that has its
  /// own world.
  var previousSnapshotOfWorld: Snapshot? {
    guard let earlier, earlier.itemIndex != session.itemIndex else { return previousSnapshot }
    let step = session.asLesson?.lessonPosition?.lesson.steps[session.itemIndex]
    return step == nil || step?.world != nil ? nil : previousSnapshot
  }

  private var startsIncident: Bool {
    earlier.map { $0.hiddenSetups != session.hiddenSetups } ?? false
  }

  /// True when the input began a step or a question whose setup the learner does not see.
  private var hasHiddenSetup: Bool {
    guard let earlier, earlier.itemIndex != session.itemIndex else { return false }
    guard let step = session.asLesson?.lessonPosition?.lesson.steps[session.itemIndex] else {
      return true
    }
    return step.world != nil || !step.before.isEmpty
  }
}

extension Focus {
  /// The last ping that was typed, or else those of a task's goals.
  fileprivate var pings: [SentRequest] {
    let sent: [RequestTally] = (addsTraffic ? traffic : stage.goal?.requests) ?? []
    let pings: [SentRequest] = sent.map(\.request).filter { $0.program == "ping" }
    return addsTraffic ? pings.suffix(1) : pings
  }
}
