import Cluster
import Messages
import Resources
import Simulation
import Timeline

/// The visible changes of a timeline branch, and the *stops* (timeline positions between changes)
/// that the `forward` and `rewind` commands move to.
///
/// It is built on first use and kept until another line is typed, so that `forward` and `rewind`
/// undo each other exactly.
package struct ChangeLog: Sendable {
  /// A typed line and the changes between it and the next one.
  package struct Command: Sendable {
    /// Empty for the changes before the first line.
    package let line: String
    package let injection: Injection?
    /// The position just before the line ran.
    package let before: TimelinePosition
    package let at: Instant
    /// Indexes into `ChangeLog.changes`.
    package var changes: Range<Int>
  }

  package private(set) var changes: [VisibleChange] = []
  package private(set) var commands: [Command] = []
  /// `stops[n]` is the point in time at which the first n changes have happened.
  package private(set) var stops: [TimelinePosition]
  /// The timeline at the last event that was read. After `extend` that is beyond the branch's tip.
  private var future: Shared<Timeline>
  private let branch: Int
  /// The branch's number of injections when the log was built, to detect new input.
  private let inputCount: Int

  /// If a command has more changes than this, similar changes to different objects are grouped too.
  private static let longestList: Int = 30
  /// Up to this many repetitions of a change are listed individually.
  private static let longestRun: Int = 4
  /// How far `extend` looks for the next change.
  package static let horizon: Milliseconds = .seconds(900)
  /// The maximum number of events that one call to `extend` runs.
  private static let maxEvents: Int = 500_000

  package var world: World { _read { yield future.wrappedValue.world } }

  /// - Parameter start: nothing before this point is listed.
  package init(_ present: Timeline, from start: TimelinePosition) {
    var timeline: Timeline = present
    timeline.reduceCheckpoints()
    timeline.go(to: timeline.branch.tip)
    future = Shared(wrappedValue: timeline)
    branch = timeline.branchIndex
    inputCount = Self.inputCount(of: timeline)
    stops = [start]
    let lines = timeline.lines.filter { $0.before >= start }
    let starts: [TimelinePosition] = [start] + lines.map { max(start, beforeTyping($0.before)) }
    for (index, from) in starts.enumerated() {
      let injection: Injection? = index == 0 ? nil : lines[index - 1].injection
      let before: TimelinePosition = index == 0 ? start : lines[index - 1].before
      commands.append(
        Command(
          line: injection?.line ?? "", injection: injection, before: before, at: time(at: before),
          changes: changes.count..<changes.count))
      let end: TimelinePosition = index + 1 < starts.count ? starts[index + 1] : timeline.position
      let found: [VisibleChange] = read(from: from, to: end)
      // Nothing visible lies between a command and the changes before it, so they share a stop.
      if !found.isEmpty { stops[changes.count] = from }
      append(found)
    }
    if !changes.isEmpty { stops[changes.count] = timeline.position }
  }

  /// False once a line has been typed, or time has passed the last event that was read.
  package func isCurrent(for timeline: Timeline) -> Bool {
    timeline.branchIndex == branch && timeline.branch.tip.events <= world.journal.count
      && Self.inputCount(of: timeline) == inputCount
  }

  /// Counts the injections other than those of read-only lines, which change only shell variables.
  private static func inputCount(of timeline: Timeline) -> Int {
    timeline.branch.injections.count { if case .remember = $0.injection { false } else { true } }
  }

  /// The number of changes that have happened at a point in time.
  package func count(at position: TimelinePosition) -> Int {
    (changes.lastIndex { $0.position <= position } ?? -1) + 1
  }

  package func command(ofChange index: Int) -> Command? {
    commands.last { $0.changes.contains(index) }
  }

  /// Runs a copy of the world to its next visible changes and appends them. Returns false if none
  /// occur within `horizon`.
  package mutating func extend() -> Bool {
    var timeline: Timeline = future.wrappedValue
    let start: TimelinePosition = timeline.position
    let end: Instant = world.now + Self.horizon
    var firstChangeTime: Instant?
    // Continue for 200 ms after the first change, so that a burst's repetitions can be grouped.
    let isDue: (World) -> Bool = { world in
      guard let next = world.queue.nextInstant else { return false }
      let deadline: Instant = firstChangeTime.map { $0 + Milliseconds(200) } ?? end
      return next <= deadline
    }
    var remaining: Int = Self.maxEvents
    while remaining > 0, isDue(timeline.world) {
      let events = timeline.run(atMost: remaining) { entry, world in
        if firstChangeTime == nil, !ChangeReader(world).changes(in: entry).isEmpty {
          firstChangeTime = entry.at
        }
        return isDue(world)
      }
      remaining -= events?.count ?? remaining
    }
    guard firstChangeTime != nil else { return false }
    future = Shared(wrappedValue: timeline)
    append(read(from: start, to: timeline.position))
    return true
  }

  // MARK: Reading

  private mutating func append(_ found: [VisibleChange]) {
    var grouped: [VisibleChange] = Self.grouped(found, key: \.repetitionKey)
    if grouped.count > Self.longestList {
      grouped = Self.grouped(found) { $0.subject.objectKind.map(String.init) ?? "" }
    }
    changes += grouped
    stops += grouped.map(\.position)
    let last: Int = commands.count - 1
    commands[last].changes = commands[last].changes.lowerBound..<changes.count
  }

  /// Returns the position before the clock advance that precedes a line, if there is one. In the
  /// sandbox, typing a line takes one second, and that second's changes are listed with the line.
  private func beforeTyping(_ position: TimelinePosition) -> TimelinePosition {
    guard position.injections > 0,
      case (let events, .advance) = future.wrappedValue.branch.injections[position.injections - 1]
    else { return position }
    return TimelinePosition(events: events, injections: position.injections - 1)
  }

  private func time(at position: TimelinePosition) -> Instant {
    let injections = future.wrappedValue.branch.injections
    let last: Instant = world.journal[position.events - 1]?.at ?? .zero
    guard position.injections > 0,
      case .advance(let instant) = injections[position.injections - 1].injection
    else { return last }
    return max(last, instant)
  }

  /// Collects the changes of the injections and events between two positions, in order.
  private func read(from start: TimelinePosition, to end: TimelinePosition) -> [VisibleChange] {
    let injections = future.wrappedValue.branch.injections
    let reader = ChangeReader(world)
    var packets = PacketReader()
    // `PacketReader` sets an element to nil when a later change supersedes it.
    var found: [VisibleChange?] = []
    var position: TimelinePosition = start
    while true {
      var count: Int = found.count
      while position.injections < end.injections,
        injections[position.injections].events <= position.events
      {
        let injection: Injection = injections[position.injections].injection
        // One `stop` command injects a fault into each process of that name. List only the first.
        if var fault = ChangeReader.change(of: injection), found.count == count {
          fault.at = time(at: position)
          found.append(fault)
          for var effect in immediateEffects(after: position.events, reader) {
            effect.at = fault.at
            found.append(effect)
          }
        }
        position.injections += 1
      }
      for index in count..<found.count { found[index]?.position = position }
      guard position.events < end.events else { return found.compactMap { $0 } }
      count = found.count
      if let entry = world.journal[position.events] {
        found += Self.joined(reader.changes(in: entry, number: position.events))
        packets.read(entry, number: position.events, reader, into: &found)
      }
      position.events += 1
      for index in count..<found.count { found[index]?.position = position }
    }
  }

  /// Merges a container's start with its pod's readiness if one status update reports both, as it
  /// does without a readiness probe. Separate stops would show the same state.
  private static func joined(_ changes: [VisibleChange]) -> [VisibleChange] {
    var joined: [VisibleChange] = []
    for var change in changes {
      if let start = joined.last, change.kind == .ready, start.coincides(with: change) {
        change.sentence = Text(
          start.sentence.english + " and marks it ready", start.sentence.chinese + "，并标记为就绪")
        joined.removeLast()
      }
      joined.append(change)
    }
    return joined
  }

  /// Returns the changes that a fault caused before the next event. A service's start or stop is
  /// omitted, because the fault's own change already reports it.
  private func immediateEffects(after count: Int, _ reader: ChangeReader) -> [VisibleChange] {
    reader.occurrences(after: count, duringEvent: false).flatMap { occurrence in
      if case .service = occurrence {
        [VisibleChange]()
      } else {
        ChangeReader.changes(of: occurrence)
      }
    }
  }

  /// Collapses each long run of similar changes (same kind, actor and `key`). It keeps the start of
  /// the run and its last change, whose `repetitions` counts the changes removed.
  private static func grouped(_ all: [VisibleChange], key: (VisibleChange) -> String)
    -> [VisibleChange]
  {
    let runs: [String: [Int]] = Dictionary(grouping: all.indices) {
      "\(all[$0].kind.rawValue) \(all[$0].actor.prefix { $0 != "@" }) \(key(all[$0]))"
    }
    var kept: [VisibleChange?] = all
    // Runs do not overlap, so their order does not matter.
    for run in runs.values where run.count > longestRun {
      // Keep three if they concern one object, such as failures of one probe. Otherwise, as for
      // fifty new pods, keep one.
      let isOneSubject: Bool = run.prefix(3).allSatisfy {
        all[$0].subject.name == all[run[0]].subject.name
      }
      let hidden: ArraySlice<Int> = run.dropFirst(isOneSubject ? 3 : 1).dropLast()
      for index in hidden { kept[index] = nil }
      kept[run[run.count - 1]]?.repetitions = hidden.count
    }
    return kept.compactMap { $0 }
  }
}
