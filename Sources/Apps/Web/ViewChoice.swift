import Cluster
import Console
import LessonContent
import Lessons
import Narration
import Pictures
import Snapshots

/// The choice of a frame's scene, and what the lines typed so far have added to its picture.
///
/// A frame shows either the Focus scene, which draws cards of a few subjects, or an overview such
/// as `map` shows. A step or a pause picks the scene when it begins. After that, the scene changes
/// only for `map`, `trace`, `picture`, a `why` that finds a cause, or a request that the scene
/// cannot draw.
struct ViewChoice: Sendable {
  /// The scene to show when `isFocused` is false. Nil means the scene that best suits the world,
  /// which a quiz or an exam may not have built yet.
  private(set) var overview: SceneKind?
  /// True to show the Focus scene.
  private(set) var isFocused: Bool
  /// True if this frame's line explicitly requested its scene.
  private(set) var isAsked: Bool = false
  private(set) var hasRunCommand: Bool = false
  /// True from `map` until the learner asks for another scene.
  private var isPinned: Bool = false
  /// The picture that a typed line asked for or suggests, in place of the lesson's.
  private var requested: Focus?
  private var stage = Stage()

  init(_ session: any Session, after previous: (any Session, ViewChoice)?) {
    guard let (earlier, old) = previous, earlier.itemIndex == session.itemIndex,
      earlier.hiddenSetups == session.hiddenSetups
    else {
      self.init(opening: session)
      return
    }
    let command: Command? = Command(in: session, since: earlier)
    let isSameScreen: Bool =
      earlier.asLesson?.shownWalkPause?.id == session.asLesson?.shownWalkPause?.id
      && earlier.asLesson?.showsResult == session.asLesson?.showsResult
    guard isSameScreen else {
      self.init(opening: session)
      stage = old.stage
      hasRunCommand = old.hasRunCommand
      // Between the pauses of a walk, the commands are the tutor's.
      if let command, command.hasChanges, session.asLesson?.lessonPosition?.step.kind == .task {
        highlight(command.subjects)
      }
      return
    }
    self = old
    isAsked = false
    guard let command else {
      let areBuilt: Bool = session.builtConsole != nil && earlier.builtConsole != nil
      if areBuilt, session.eventCount != earlier.eventCount { requested = nil }
      return
    }
    hasRunCommand = true
    if command.hasChanges { highlight(command.subjects) }
    follow(command, in: session)
  }

  private init(opening session: any Session) {
    guard let lesson = session.asLesson?.lessonPosition?.lesson else {
      isFocused = session.builtConsole?.world.isLaboratory != true
      return
    }
    let named: SceneKind? = session.asLesson?.namedScene
    isFocused = named == .focus
    overview = (isFocused ? nil : named) ?? lesson.scene(ofStep: session.itemIndex)
    let focus: Focus = session.focus
    if overview == .packet, focus.framing == nil, focus.traffic?.last?.request.program == "ping" {
      isFocused = false
    }
  }

  /// Highlights new subjects. The previously highlighted ones stay in the picture as context.
  private mutating func highlight(_ subjects: [VisibleChange.Subject]) {
    stage.earlier = (stage.earlier + stage.latest).suffix(Stage.subjectLimit)
    stage.latest = subjects.suffix(Stage.subjectLimit)
  }

  /// Updates the scene and the requested picture for a command that has just run.
  private mutating func follow(_ command: Command, in session: any Session) {
    let line: String = command.line
    let now: Snapshot = command.after
    let before: Snapshot = command.before
    let verb: Substring = line.prefix { $0 != " " }
    if ["map", "trace"].contains(verb), session.exit == 0 {
      overview = line == "map" ? now.suitableScene : SceneKind(line: line)
      isFocused = false
      isAsked = true
      isPinned = verb == "map"
      requested = nil
      return
    }
    let framing = Framing(suggestedByLastLineOf: now)
    if line == "picture" || framing != nil && ["picture", "why"].contains(verb) {
      isFocused = true
      isAsked = verb == "picture"
      isPinned = false
      requested = line == "picture" ? nil : Focus(framing)
      highlight([])
      return
    }
    let traffic: [RequestTally] =
      session.asLesson?.hidesTraffic == true || now.steppedChange != nil || !now.continues(before)
      ? [] : now.traffic(since: before.trafficMark)
    let initial = ViewChoice(opening: session)
    var needsFocus: Bool = true
    if let framing, session.focus.framing == nil {
      requested = Focus(framing)
    } else if let last = traffic.last {
      requested = session.focus.adding(traffic)
      needsFocus = last.request.program != "ping" || (overview ?? now.suitableScene) != .packet
    } else if !command.hasChanges || session.console.isLookingBack {
      return
    } else {
      requested = nil
      needsFocus = false
    }
    if !isPinned { isFocused = initial.isFocused || needsFocus }
  }

  func focus(in session: any Session) -> Focus {
    let sessionFocus: Focus = session.focus
    var focus: Focus = requested ?? sessionFocus
    focus.stage = sessionFocus.stage
    focus.stage.latest = stage.latest
    focus.stage.earlier = stage.earlier
    focus.stage.streams = session.asLesson?.hidesStream != true
    guard requested == nil else { return focus }
    focus.stage.goal = session.asLesson?.goalTraffic
    // The step's own request may succeed although the goal's fails.
    if focus.stage.goal?.isMet == false { focus.framing?.subjects.removeAll(where: \.sendsRequest) }
    return focus
  }
}

/// A command that ran between two states of a session. It may have several lines.
private struct Command {
  /// A command that took at least this many events is assumed to have visible changes.
  private static let eventLimit: Int = 500

  let line: String
  let before: Snapshot
  let after: Snapshot
  /// False if nothing visible changed. The event count alone cannot show that, because in the
  /// sandbox a second passes even for a read-only command.
  let hasChanges: Bool

  /// Nil if the input was an answer or a lesson's verb, which the console never sees.
  init?(in session: any Session, since earlier: any Session) {
    guard let console = session.builtConsole, let line = console.typed.last,
      console.typed.count != earlier.console.typed.count
    else { return nil }
    self.line = line.trimmed
    before = earlier.console.snapshot
    after = console.snapshot
    let looksTheSame: Bool =
      after.continues(before) && after.eventCount - before.eventCount < Self.eventLimit
      && after.steppedChange == nil && after.visibleChanges(since: before).isEmpty
      && after.creations(since: before).isEmpty
    hasChanges = !looksTheSame
  }

  var subjects: [VisibleChange.Subject] { after.learnerSubjects(since: before) }
}

extension Session {
  /// Nil while a quiz or an exam has not built its world.
  var builtConsole: Console? { pendingWorld == nil ? console : nil }
}
