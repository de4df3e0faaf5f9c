import Cluster
import Messages
import Resources
import Simulation
import Timeline

/// The visible changes of a branch, and the stops between them that `forward` and `rewind` move to.
///
/// It is built on first use and kept until another line is typed, so that each move has an inverse.
package struct ChangeLog: Sendable {
  /// A typed line and the changes between it and the next one.
  package struct Command: Sendable {
    /// Empty for the changes before the first line.
    package let line: String
    package let injection: Injection?
    package let before: TimelinePosition
    package let at: Instant
    package var changes: Range<Int>
  }

  package private(set) var changes: [VisibleChange] = []
  package private(set) var commands: [Command] = []
  /// `stops[n]` is the point in time at which the first n changes have happened.
  package private(set) var stops: [TimelinePosition]
  /// The timeline at the last event that was read. After `extend` that is beyond the branch's tip.
  private var future: Shared<Timeline>
  private let branch: Int
  private let inputCount: Int
  /// A command with more changes than this also groups those of different objects.
  private let longestList: Int

  /// A run of repetitions up to this long is listed in full.
  private static let longestRun: Int = 4
  /// How far `extend` looks for the next change.
  package static let horizon: Milliseconds = .seconds(900)
  private static let mostEvents: Int = 500_000

  package var world: World { _read { yield future.wrappedValue.world } }

  /// - Parameter start: nothing before this point is listed.
  package init(_ present: Timeline, from start: TimelinePosition, longestList: Int) {
    self.longestList = longestList
    var timeline: Timeline = present
    timeline.reduceCheckpoints()
    timeline.go(to: timeline.branch.tip)
    future = Shared(wrappedValue: timeline)
    branch = timeline.current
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
      let end: TimelinePosition = index + 1 < starts.count ? starts[index + 1] : timeline.place
      let found: [VisibleChange] = read(from: from, to: end)
      // Nothing visible lies between a command and the changes before it, so they share a stop.
      if !found.isEmpty { stops[changes.count] = from }
      append(found)
    }
    if !changes.isEmpty { stops[changes.count] = timeline.place }
  }

  /// False once a line has been typed, or time has passed the last event that was read.
  package func isCurrent(for timeline: Timeline) -> Bool {
    timeline.current == branch && timeline.branch.tip.events <= world.journal.count
      && Self.inputCount(of: timeline) == inputCount
  }

  /// Leaves out what read-only lines inject, which changes only the shell's variables.
  private static func inputCount(of timeline: Timeline) -> Int {
    timeline.branch.injections.count { if case .remember = $0.injection { false } else { true } }
  }

  /// The number of changes that have happened at a point in time.
  package func count(at place: TimelinePosition) -> Int {
    (changes.lastIndex { $0.place <= place } ?? -1) + 1
  }

  package func command(ofChange index: Int) -> Command? {
    commands.last { $0.changes.contains(index) }
  }

  /// Runs a copy of the world to its next changes, and adds them; false if none come within `horizon`.
  package mutating func extend() -> Bool {
    var timeline: Timeline = future.wrappedValue
    let start: TimelinePosition = timeline.place
    let end: Instant = world.now + Self.horizon
    var first: Instant?
    // The changes of one burst are read together, so that repetitions can be grouped.
    let isDue: (World) -> Bool = { world in
      world.queue.nextInstant.map { $0 <= first.map { $0 + Milliseconds(200) } ?? end } ?? false
    }
    var left: Int = Self.mostEvents
    while left > 0, isDue(timeline.world) {
      let events = timeline.run(atMost: left) { entry, world in
        if first == nil, !ChangeReader(world).changes(in: entry).isEmpty { first = entry.at }
        return isDue(world)
      }
      left -= events?.count ?? left
    }
    guard first != nil else { return false }
    future = Shared(wrappedValue: timeline)
    append(read(from: start, to: timeline.place))
    return true
  }

  // MARK: Reading

  private mutating func append(_ found: [VisibleChange]) {
    var grouped: [VisibleChange] = Self.grouped(found, key: \.repetitionKey)
    if grouped.count > longestList {
      grouped = Self.grouped(found) { $0.subject.objectKind.map(String.init) ?? "" }
    }
    changes += grouped
    stops += grouped.map(\.place)
    let last: Int = commands.count - 1
    commands[last].changes = commands[last].changes.lowerBound..<changes.count
  }

  /// In the sandbox, a second passes while a line is typed. Its changes are listed with that line.
  private func beforeTyping(_ place: TimelinePosition) -> TimelinePosition {
    guard place.injections > 0,
      case (let events, .advance) = future.wrappedValue.branch.injections[place.injections - 1]
    else { return place }
    return TimelinePosition(events: events, injections: place.injections - 1)
  }

  private func time(at place: TimelinePosition) -> Instant {
    let injections = future.wrappedValue.branch.injections
    let last: Instant = world.journal[place.events - 1]?.at ?? .zero
    guard place.injections > 0,
      case .advance(let instant) = injections[place.injections - 1].injection
    else { return last }
    return max(last, instant)
  }

  private func read(from start: TimelinePosition, to end: TimelinePosition) -> [VisibleChange] {
    let injections = future.wrappedValue.branch.injections
    let reader = ChangeReader(world)
    var packets = PacketReader()
    var found: [VisibleChange?] = []
    var place: TimelinePosition = start
    while true {
      var count: Int = found.count
      while place.injections < end.injections, injections[place.injections].events <= place.events {
        let injection: Injection = injections[place.injections].injection
        // One `stop` has an injection for each process of that name.
        if var fault = ChangeReader.change(of: injection), found.count == count {
          fault.at = time(at: place)
          found.append(fault)
          for var effect in immediateEffects(after: place.events, reader) {
            effect.at = fault.at
            found.append(effect)
          }
        }
        place.injections += 1
      }
      for index in count..<found.count { found[index]?.place = place }
      guard place.events < end.events else { return found.compactMap { $0 } }
      count = found.count
      if let entry = world.journal[place.events] {
        found += Self.joined(reader.changes(in: entry, number: place.events))
        packets.read(entry, number: place.events, reader, into: &found)
      }
      place.events += 1
      for index in count..<found.count { found[index]?.place = place }
    }
  }

  /// A pod without a readiness probe starts and is ready at once. Two stops would show the same state.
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

  /// What a fault did before the next event, except for the start or stop that it is itself.
  private func immediateEffects(after count: Int, _ reader: ChangeReader) -> [VisibleChange] {
    reader.occurrences(after: count, duringEvent: false).flatMap { occurrence in
      if case .service = occurrence {
        [VisibleChange]()
      } else {
        ChangeReader.changes(of: occurrence)
      }
    }
  }

  /// Keeps the start of each long run of repetitions, and lets its last change stand for the rest.
  private static func grouped(_ all: [VisibleChange], key: (VisibleChange) -> String)
    -> [VisibleChange]
  {
    let runs: [String: [Int]] = Dictionary(grouping: all.indices) {
      "\(all[$0].kind.rawValue) \(all[$0].actor.prefix { $0 != "@" }) \(key(all[$0]))"
    }
    var kept: [VisibleChange?] = all
    // Runs do not overlap, so their order does not matter.
    for run in runs.values where run.count > longestRun {
      // Three failures of one probe tell a story; three of fifty new pods do not.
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
