import Cluster
import Console
import LessonContent
import Lessons
import Narration
import Pictures
import Snapshots

/// Which scene a frame shows, and what the lines typed so far have added to its picture.
///
/// A step or a pause picks the scene when it begins. After that, only `map`, `trace`, `picture` and a
/// `why` that finds a cause change it, and a request that the scene cannot draw.
struct ViewChoice: Sendable {
  /// The most things that stay on the stage because the learner created them.
  private static let keptLimit: Int = 12

  /// The scene besides Focus. Nil leaves it to the world, which a quiz or an exam may not have built yet.
  private(set) var overview: SceneKind?
  private(set) var isFocused: Bool
  /// True if this frame's line asked for its scene.
  private(set) var isAsked: Bool = false
  private(set) var hasRunCommand: Bool = false
  /// True from `map` until the learner asks for another scene.
  private var isPinned: Bool = false
  /// The picture that a typed line asked for or suggests, in place of the lesson's.
  private var requested: Focus?
  private var stage = Stage()

  init(_ session: any Session, line: String, after previous: (any Session, ViewChoice)?) {
    guard let (earlier, old) = previous, earlier.itemIndex == session.itemIndex,
      earlier.shownWalkPause?.id == session.shownWalkPause?.id,
      earlier.showsResult == session.showsResult
    else {
      self.init(opening: session)
      if let (earlier, old) = previous, earlier.itemIndex == session.itemIndex {
        (stage, hasRunCommand) = (old.stage, old.hasRunCommand)
        if let (now, before) = Self.snapshots(around: line, session, earlier),
          !now.looksTheSame(as: before)
        {
          highlight(now.learnerSubjects(since: before))
        }
      }
      return
    }
    self = old
    isAsked = false
    guard let (now, before) = Self.snapshots(around: line, session, earlier) else {
      if session.builtConsole != nil, earlier.builtConsole != nil,
        session.eventCount != earlier.eventCount
      {
        requested = nil
      }
      return
    }
    hasRunCommand = true
    let hasChanged: Bool = !now.looksTheSame(as: before)
    if hasChanged { highlight(now.learnerSubjects(since: before)) }
    follow(line, in: session, now, before, hasChanged: hasChanged)
  }

  private init(opening session: any Session) {
    guard let lesson = session.lessonPosition?.lesson else {
      isFocused = session.builtConsole?.world.isLaboratory != true
      return
    }
    let named: SceneKind? = session.namedScene
    isFocused = named == .focus
    overview = (isFocused ? nil : named) ?? lesson.scene(ofStep: session.itemIndex)
    let focus: Focus = session.focus
    if overview == .packet, focus.framing == nil, focus.traffic?.last?.request.program == "ping" {
      isFocused = false
    }
  }

  /// Nil unless the line ran as a command. An answer may look like one.
  private static func snapshots(around line: String, _ session: any Session, _ earlier: any Session)
    -> (now: Snapshot, before: Snapshot)?
  {
    guard let console = session.builtConsole, console.typed.last?.trimmed == line else {
      return nil
    }
    return (console.snapshot, earlier.console.snapshot)
  }

  /// What was highlighted before stays on the stage.
  private mutating func highlight(_ subjects: [VisibleChange.Subject]) {
    stage.earlier = (stage.earlier + stage.latest).suffix(Self.keptLimit)
    stage.latest = subjects.suffix(Self.keptLimit)
  }

  private mutating func follow(
    _ line: String, in session: any Session, _ now: Snapshot, _ before: Snapshot, hasChanged: Bool
  ) {
    let verb: Substring = line.prefix { $0 != " " }
    if ["map", "trace"].contains(verb), session.exit == 0 {
      overview = line == "map" ? now.suitableScene : SceneKind(line: line)
      (isFocused, isAsked, isPinned, requested) = (false, true, verb == "map", nil)
      return
    }
    let framing = Framing(suggestedBy: line, in: now)
    if line == "picture" || framing != nil && ["picture", "why"].contains(verb) {
      (isFocused, isAsked, isPinned) = (true, verb == "picture", false)
      requested = line == "picture" ? nil : Focus(framing)
      highlight([])
      return
    }
    let traffic: [RequestTally] =
      session.hidesTraffic || now.steppedChange != nil || !now.continues(before)
      ? [] : now.traffic(since: before.trafficMark)
    let usual = ViewChoice(opening: session)
    var needsFocus: Bool = true
    if let framing, session.focus.framing == nil {
      requested = Focus(framing)
    } else if let last = traffic.last {
      requested = session.focus.adding(traffic)
      needsFocus = last.request.program != "ping" || (overview ?? now.suitableScene) != .packet
    } else if !hasChanged || session.console.isLookingBack {
      return
    } else {
      (requested, needsFocus) = (nil, false)
    }
    if !isPinned { isFocused = usual.isFocused || needsFocus }
  }

  func focus(in session: any Session) -> Focus {
    let own: Focus = session.focus
    var focus: Focus = requested ?? own
    focus.stage = own.stage
    (focus.stage.latest, focus.stage.earlier) = (stage.latest, stage.earlier)
    if requested == nil, own.framing?.subjects.contains(where: \.sendsRequest) != true {
      focus.stage.goalRequests = session.goalRequests
    }
    return focus
  }
}

extension Snapshot {
  /// In the sandbox, a second passes even for a line that only reads. A long wait is not examined.
  fileprivate func looksTheSame(as earlier: Snapshot) -> Bool {
    continues(earlier) && eventCount - earlier.eventCount < 500 && steppedChange == nil
      && visibleChanges(since: earlier).isEmpty && creations(since: earlier).isEmpty
  }
}

extension Session {
  /// Nil while a quiz or an exam has not built its world.
  var builtConsole: Console? { pendingWorld == nil ? console : nil }
}
