import Console
import LessonContent
import Lessons
import Narration
import Pictures
import Snapshots
import Timeline
import Tree

/// The moments on a session's timeline: the recent changes that led to its present.
///
/// They come only from frames that the learner has reached, so none lies beyond a walk's pause.
package struct FrameTrack {
  private struct Stop {
    let number: Int
    /// One of the frame's changes, -1 before them, or nil for the frame itself.
    let index: Int?
    let place: TimelinePosition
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
    let recent = history.suffix(min(latest.frame.number + 1, 50)).reversed()
      .prefix { $0.frame.session.itemIndex == session.itemIndex }
    var frames: [NumberedFrame] = Array(recent.reversed())
    let hops: [Int] = recent.prefix { $0.isAtPause(of: latest) }.compactMap(\.lessonHop)
    lastHop = session.shownWalkPause == nil || latest.lessonHop == nil ? nil : hops.max()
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

  private static func stops(leadingTo present: NumberedFrame, in frames: [NumberedFrame]) -> [Stop]
  {
    let snapshots: [Snapshot] = frames.map(\.frame.snapshot)
    let end: TimelinePosition = present.frame.snapshot.timeline.place
    // What came after this state was undone, or has its stops already.
    var bound: Snapshot = present.frame.snapshot
    var stops: [Stop] = []
    var start: [Stop] = []
    var next: Int = frames.count - 1
    while next >= 0, stops.count < limit.stops, end.events - bound.eventCount < limit.events {
      // A trip to the past and back adds nothing.
      let first: Int? = (0..<next).first {
        frames[$0].isAtPause(of: frames[next]) && snapshots[next].isUnchanged(since: snapshots[$0])
      }
      let frame = frames[first ?? next]
      let snapshot = snapshots[first ?? next]
      next = (first ?? next) - 1
      let changes: FrameChanges = frame.changes
      guard let origin = changes.origin, snapshot.continues(origin), bound.continues(origin),
        bound.continues(snapshot) || snapshot.continues(bound)
      else { continue }
      var own: [Stop] = changes.steps.map(\.change).enumerated().map {
        Stop(number: frame.number, index: $0, place: $1.place, change: $1)
      }
      if !changes.new.isEmpty {
        let place: TimelinePosition = snapshot.timeline.place
        own.append(Stop(number: frame.number, index: nil, place: place, change: changes.shown))
      }
      own.removeAll { $0.place > bound.timeline.place }
      bound = origin
      guard !own.isEmpty else { continue }
      stops = own + stops
      start = [Stop(number: frame.number, index: -1, place: origin.timeline.place, change: nil)]
    }
    let last: Stop? = stops.last?.index == nil ? stops.popLast() : nil
    let change: VisibleChange? = last?.place.events == end.events ? last?.change : nil
    return start + stops + [Stop(number: present.number, index: nil, place: end, change: change)]
  }

  /// The stop that the prompt is at; -1 if it has gone back beyond the first.
  private var promptStop: Int {
    let place: TimelinePosition = snapshot.timeline.place
    let stepped: Int? = snapshot.steppedChange.flatMap { change in
      stops.firstIndex { $0.change?.isSame(as: change) == true }
    }
    // Between the changes of the latest event, `rewind` does not leave the present.
    let hasLater: Bool = stops.dropFirst((stepped ?? stops.count) + 1).contains { $0.change != nil }
    guard session.isLookingBack || hasLater else { return stops.count - 1 }
    return stepped ?? stops.dropLast().lastIndex { $0.place <= place } ?? -1
  }

  /// Elsewhere, a line may count as an answer.
  private var canMove: Bool { [.sandbox, .lesson].contains(session.mode) }
  private var isInTask: Bool {
    session.lessonPosition?.step.kind == .task
  }

  /// `SessionTrack` in `Data/js/types/viewer.d.ts`.
  package var tree: Value {
    let trees: [Value] = stops.map { stop in
      var tree: Value = ["n": .int(Int64(stop.number))]
      tree["index"] = stop.index.map { Value.int(Int64($0)) }
      return tree
    }
    let isFree: Bool = session.mode == .sandbox || session.isFree
    var tree: Value = [
      "stops": .array(trees), "prompt": .int(Int64(promptStop)), "canMove": .bool(canMove),
      "canAdvance": .bool(isInTask || isFree && session.shownWalkPause == nil),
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
      session.shownWalkPause == nil
    {
      return "exit"
    }
    let stop: Stop = stops[number]
    let (log, count): (ChangeLog, Int) = snapshot.changes
    let index: Int? = stop.change.flatMap { change in
      log.changes.firstIndex { $0.isSame(as: change) }
    }
    let target: Int = index.map { $0 + 1 } ?? log.count(at: stop.place)
    // `rewind` has no stop inside a group of changes, and its stop for a command's last change is
    // the command's end. `goto` cannot name a fault, and in a task it would count as an attempt.
    let isExact: Bool = log.stops[target].events == stop.place.events
    if isInTask || target != count && (isExact || stop.change?.event == nil) {
      return Self.line(moving: target - count)
    }
    let isFault: Bool = stop.change.map { $0.event == nil } ?? false
    return isFault || stop.place.events == snapshot.eventCount ? nil : "goto \(stop.place.events)"
  }

  /// A walk may give a bare `rewind` another count.
  private static func line(moving distance: Int) -> String? {
    distance == 0 ? nil : distance < 0 ? "rewind \(-distance)" : "forward \(distance)"
  }
}

extension NumberedFrame {
  fileprivate func isAtPause(of other: NumberedFrame) -> Bool {
    frame.session.shownWalkPause?.id == other.frame.session.shownWalkPause?.id
  }

  fileprivate var lessonHop: Int? {
    frame.session.console.debugger.traceWalk.flatMap { $0.isOfLesson ? $0.position : nil }
  }
}
