import Console
import LessonContent
import Lessons
import Narration
import Pictures
import Snapshots
import Timeline
import Tree

/// The track of the page's time slider: a list of stops, one for each recent visible change that
/// led to the session's present state. It also computes the line that moves the session to a stop,
/// or to a hop of a packet trace.
///
/// Stops come only from frames that the learner has reached, so none lies beyond a walk's pause.
package struct FrameTrack {
  private struct Stop {
    /// The number of the frame that the stop belongs to.
    let number: Int
    /// An index into the frame's changes, -1 for the state before them, or nil for the frame
    /// itself.
    let index: Int?
    let position: TimelinePosition
    let change: VisibleChange?
  }

  /// Earlier inputs are added until there are this many stops, or they span this many events.
  private static let limit: (stops: Int, events: Int) = (50, 200_000)

  private let session: any Session
  private let snapshot: Snapshot
  private let stops: [Stop]
  /// The last hop that a lesson's walk has shown.
  private let lastHop: Int?

  /// - Parameter history: the frames up to `latest`, oldest first.
  package init(of latest: NumberedFrame, in history: [NumberedFrame]) {
    let session: any Session = latest.frame.session
    let snapshot: Snapshot = latest.frame.snapshot
    // At most 50 frames of the current step, newest first.
    let recent = history.suffix(min(latest.frame.number + 1, 50)).reversed()
      .prefix { $0.frame.session.itemIndex == session.itemIndex }
    var frames: [NumberedFrame] = Array(recent.reversed())
    let hops: [Int] = recent.prefix { $0.isAtPause(of: latest) }.compactMap(\.lessonHop)
    lastHop = session.asLesson?.shownWalkPause == nil || latest.lessonHop == nil ? nil : hops.max()
    // While the learner is in the past, the track still ends at the present.
    if session.isLookingBack,
      let present = frames.lastIndex(where: { !$0.frame.session.isLookingBack }),
      frames[present].frame.snapshot.continues(snapshot)
    {
      frames.removeSubrange((present + 1)...)
    }
    stops = Self.stops(leadingTo: frames.last ?? latest, in: frames)
    self.session = session
    self.snapshot = snapshot
  }

  /// Collects the stops by walking the frames backward, skipping those of abandoned branches.
  private static func stops(leadingTo present: NumberedFrame, in frames: [NumberedFrame]) -> [Stop]
  {
    let snapshots: [Snapshot] = frames.map(\.frame.snapshot)
    let end: TimelinePosition = present.frame.snapshot.timeline.position
    // Changes after `bound` were undone, or already have their stops.
    var bound: Snapshot = present.frame.snapshot
    var stops: [Stop] = []
    var start: [Stop] = []
    var next: Int = frames.count - 1
    while next >= 0, stops.count < limit.stops, end.events - bound.eventCount < limit.events {
      // If the learner went to the past and came back, skip to the first frame with this state.
      let duplicate: Int? = (0..<next).first {
        frames[$0].isAtPause(of: frames[next]) && snapshots[next].isUnchanged(since: snapshots[$0])
      }
      let index: Int = duplicate ?? next
      let frame = frames[index]
      let snapshot = snapshots[index]
      next = index - 1
      let changes: FrameChanges = frame.changes
      guard let origin = changes.origin, snapshot.continues(origin), bound.continues(origin),
        bound.continues(snapshot) || snapshot.continues(bound)
      else { continue }
      var frameStops: [Stop] = changes.steps.map(\.change).enumerated().map {
        Stop(number: frame.number, index: $0, position: $1.position, change: $1)
      }
      if !changes.new.isEmpty {
        let position: TimelinePosition = snapshot.timeline.position
        frameStops.append(
          Stop(number: frame.number, index: nil, position: position, change: changes.shown))
      }
      frameStops.removeAll { $0.position > bound.timeline.position }
      bound = origin
      guard !frameStops.isEmpty else { continue }
      stops = frameStops + stops
      start = [
        Stop(number: frame.number, index: -1, position: origin.timeline.position, change: nil)
      ]
    }
    // The stop for the present replaces a final stop for a whole frame.
    let last: Stop? = stops.last?.index == nil ? stops.popLast() : nil
    let change: VisibleChange? = last?.position.events == end.events ? last?.change : nil
    return start + stops + [Stop(number: present.number, index: nil, position: end, change: change)]
  }

  /// The index of the stop that the session is at; -1 if it has rewound beyond the first.
  private var promptStop: Int {
    let position: TimelinePosition = snapshot.timeline.position
    let stepped: Int? = snapshot.steppedChange.flatMap { change in
      stops.firstIndex { $0.change?.isSame(as: change) == true }
    }
    // Between the changes of the latest event, `rewind` does not leave the present.
    let hasLater: Bool = stops.dropFirst((stepped ?? stops.count) + 1).contains { $0.change != nil }
    guard session.isLookingBack || hasLater else { return stops.count - 1 }
    return stepped ?? stops.dropLast().lastIndex { $0.position <= position } ?? -1
  }

  /// Whether the page may type a line to move in time. In other modes, it could count as an answer.
  private var canMove: Bool { [.sandbox, .lesson].contains(session.mode) }
  private var isInTask: Bool {
    session.asLesson?.lessonPosition?.step.kind == .task
  }

  /// `SessionTrack` in `Data/js/types/viewer.d.ts`.
  package var tree: Value {
    let trees: [Value] = stops.map { stop in
      var tree: Value = ["n": .int(Int64(stop.number))]
      tree["index"] = stop.index.map { Value.int(Int64($0)) }
      return tree
    }
    let isFree: Bool = session.mode == .sandbox || session.asLesson?.isOnDetour == true
    var tree: Value = [
      "stops": .array(trees), "prompt": .int(Int64(promptStop)), "canMove": .bool(canMove),
      "canAdvance": .bool(isInTask || isFree && session.asLesson?.shownWalkPause == nil),
      "isTracing": .bool(session.console.debugger.traceWalk != nil),
    ]
    tree["lastHop"] = lastHop.map { Value.int(Int64($0)) }
    return tree
  }

  // MARK: Moving the prompt

  /// The line that takes the prompt to a hop of its trace; nil if none does, or none is needed.
  package func line(toHop hop: Int) -> String? {
    guard canMove, let walk = session.console.debugger.traceWalk, hop >= 0,
      hop <= lastHop ?? walk.count - 1
    else { return nil }
    return Self.line(moving: hop - walk.position)
  }

  /// The line that takes the prompt to a stop; nil if none does, or none is needed.
  package func line(toStop number: Int) -> String? {
    guard canMove, session.console.debugger.traceWalk == nil, stops.indices.contains(number),
      number != promptStop
    else { return nil }
    if number == stops.count - 1, session.isLookingBack, !session.isElsewhere,
      session.asLesson?.shownWalkPause == nil
    {
      return "exit"
    }
    let stop: Stop = stops[number]
    let (log, count): (ChangeLog, Int) = snapshot.changes
    let index: Int? = stop.change.flatMap { change in
      log.changes.firstIndex { $0.isSame(as: change) }
    }
    let target: Int = index.map { $0 + 1 } ?? log.count(at: stop.position)
    // `rewind` has no stop inside a group of changes, and its stop for a command's last change is
    // the command's end. `goto` cannot name a fault, and in a task it would count as an attempt.
    let isExact: Bool = log.stops[target].events == stop.position.events
    if isInTask || target != count && (isExact || stop.change?.event == nil) {
      return Self.line(moving: target - count)
    }
    let isFault: Bool = stop.change.map { $0.event == nil } ?? false
    if isFault || stop.position.events == snapshot.eventCount { return nil }
    return "goto \(stop.position.events)"
  }

  /// The count is always explicit, because a walk may give a bare `rewind` a count other than 1.
  private static func line(moving distance: Int) -> String? {
    if distance == 0 { return nil }
    return distance < 0 ? "rewind \(-distance)" : "forward \(distance)"
  }
}

extension NumberedFrame {
  /// Whether both frames show the same pause of a walk, or neither shows one.
  fileprivate func isAtPause(of other: NumberedFrame) -> Bool {
    frame.session.asLesson?.shownWalkPause?.id == other.frame.session.asLesson?.shownWalkPause?.id
  }

  /// The current hop of a packet trace that the lesson started; nil for the learner's own trace.
  fileprivate var lessonHop: Int? {
    frame.session.console.debugger.traceWalk.flatMap { $0.isStartedByLesson ? $0.position : nil }
  }
}
