import Cluster
import Console
import LessonContent
import Lessons
import Replay
import Resources
import Scoring
import Store
import Timeline
import TranscriptFormat
import Why

/// A broken invariant. Shrinking keeps the rule, while the detail can change.
struct Violation: Error, CustomStringConvertible {
  let rule: String
  let detail: String

  var description: String { "expected that \(rule): \(detail)" }
}

func require(_ holds: Bool, _ rule: String, _ detail: @autoclosure () -> String) throws(Violation) {
  if !holds { throw Violation(rule: rule, detail: detail()) }
}

/// A recorded sandbox session that checks the safety invariants after every line.
struct Sandbox {
  private(set) var lines: [String] = []
  private let initial: Console
  private var session: any Session
  private var recorder: Recorder
  private var transcript: [String]
  /// Nil where the script itself breaks the invariants.
  private var safety: Safety?

  init(_ setup: WorldSetup) {
    self.init(continuing: LessonStart(setup).sandbox(SessionSettings(), isManual: false).console)
  }

  init(continuing console: Console, checksSafety: Bool = true) {
    initial = console
    session = console
    safety = checksSafety ? Safety(console.world) : nil
    (recorder, transcript) = Recorder.begin(CastHeader(), SessionStart(kind: .sandbox), at: 0)
  }

  var console: Console { session.console }
  var world: World { console.world }

  /// Types a line, and returns its output.
  @discardableResult
  mutating func type(_ line: String) throws(Violation) -> String {
    lines.append(line)
    transcript += recorder.typed(line, &session, at: 0)
    let spans = session.run(line) { path in
      recorder.read(path, nil, problem: "no such file or directory")
      return (nil, "no such file or directory")
    }
    let output = spans.map(\.text).joined()
    transcript += recorder.output(output, at: 0)
    transcript += recorder.finished(session, at: 0)
    let world = world
    try safety?.check(world)
    return output
  }

  /// Types a line that must exit with 0 and print a text.
  mutating func expect(
    _ line: String, prints text: String = "", _ rule: String = "a command succeeds"
  )
    throws(Violation)
  {
    let output = try type(line)
    try require(
      session.exit == 0 && (text.isEmpty || output.contains(text)), rule, "\(line)\n\(output)")
  }

  func checkWhy() throws(Violation) {
    let answer = console.snapshot.currentProblem
    try require(answer?.severity != .fault, "why reports no fault", answer?.report(.english) ?? "")
  }

  /// Goes back to a percentage of the session's events, and forward again.
  func checkTimeTravel(toPercent percent: Int) throws(Violation) {
    var timeline = console.timeline
    let first = initial.timeline.position.events
    let end = timeline.position
    timeline.go(toEvent: first + (end.events - first) * percent / 100)
    timeline.go(to: end)
    try compare(timeline.world, "going back and forward gives the same world")
  }

  func checkReplay() throws(Violation) {
    let rule = "a replay gives the same world"
    guard let parsed = try? Transcript(parsing: transcript.map { $0 + "\n" }.joined()) else {
      throw Violation(rule: rule, detail: "the transcript does not parse")
    }
    var replay = Replay(parsed, session: initial)
    replay.finish()
    try require(replay.divergence == nil, rule, String(describing: replay.divergence))
    try compare(replay.session.console.world, rule)
  }

  private func compare(_ other: World, _ rule: String) throws(Violation) {
    let states = [world, other].map { world -> [AnyHashable] in
      [world.now, world.journal.count, world.queue.scheduledCount, world.api.store.revision]
        + world.dockers.flatMap(\.containers).map(AnyHashable.init)
        + world.api.store.tables.flatMap(\.records).map { AnyHashable($0.tree) }
    }
    try require(
      states[0] == states[1], rule, String(describing: zip(states[0], states[1]).first(where: !=)))
  }
}

extension World {
  func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    api.store.tables[Catalog.index(of: kind)].sorted().compactMap { $0 as? Object<K> }
  }

  func activePods(_ app: String) -> [Object<Pod>] {
    all(Pod.self).filter { $0.isActive && $0.metadata.labels["app"] == app }
  }
}
