import Messages
import Scoring
import Tree

/// The start record of a transcript. With the course's files, it is enough to restart the session
/// on another machine.
package struct SessionStart: Hashable, Sendable {
  /// The transcript format that this release writes.
  package static let format: Int64 = 2

  package var provenance = Provenance()
  package var kind: SessionMode
  /// The setup for this kind of session: a sandbox's whole world, or a lesson's name and version.
  package var setup: Value
  package var settings: SessionSettings
  package var seed: UInt64
  package var learner = ""
  /// The ID of the assignment that the session was started from.
  package var assignment: String = ""
  /// The first step, question or task; nil in a sandbox, and before 0.10.0.
  package var heading: Heading?
  /// The results that are carried over from the transcript's previous part. They are derived from
  /// its records, and never stored.
  package var carried: [ScoredItem]?

  package var lesson: String { setup["lesson"]?.string ?? "" }
  /// The IDs of the questions or tasks that were drawn.
  package var chosen: [String] { (setup["chosen"]?.array ?? []).compactMap(\.string) }
  /// The time limit that an exam began with.
  package var minutes: Int? { Self.minutes(in: setup) }
  /// The attempt number from which the seed was derived.
  package var attempt: Int { setup["attempt"]?.int.map { Int(clamping: $0) } ?? 1 }
  /// True if the session can continue from its recorded results when its inputs no longer earn them.
  package var canRestart: Bool { [.lesson, .quiz].contains(kind) }

  package init(
    kind: SessionMode, setup: Value = .emptyObject, settings: SessionSettings = SessionSettings(),
    seed: UInt64 = 1
  ) {
    self.kind = kind
    self.setup = setup
    self.settings = settings
    self.seed = seed
  }

  static func minutes(in tree: Value) -> Int? {
    tree["minutes"]?.int.map { Int(min(max($0, 0), 1_000_000)) }
  }

  package var tree: Value {
    var tree: Value = [
      "what": "start", "format": .int(Self.format),
      "kind": .string(kind.rawValue), "setup": setup, "around": settings.tree,
      "seed": .string(String(seed)),
    ]
    if !learner.isEmpty { tree["learner"] = .string(learner) }
    if !assignment.isEmpty { tree["assignment"] = .string(assignment) }
    tree["heading"] = heading?.tree
    return provenance.added(to: tree)
  }

  init?(_ tree: Value) {
    guard tree["format"]?.int == Self.format,
      let kind = tree["kind"]?.string.flatMap(SessionMode.init),
      let setup = tree["setup"], let settings = tree["around"].flatMap(SessionSettings.init),
      let seed = tree["seed"]?.string.flatMap({ UInt64($0) })
    else { return nil }
    self.init(kind: kind, setup: setup, settings: settings, seed: seed)
    // Before 0.8.0, a person's interview had the order that a piped one still has.
    if kind == .interview, tree["around"]?["scoring"]?.int ?? 0 < 4 {
      self.settings.isInteractive = false
    }
    provenance = Provenance(tree)
    assignment = tree["assignment"]?.string ?? ""
    learner = tree["learner"]?.string ?? ""
    heading = tree["heading"].flatMap(Heading.init)
  }
}

extension SessionSettings {
  /// Releases 0.6.0 to 0.10.0 wrote 2 to 6, chose their behavior by it, and refuse any other value.
  /// It has no effect on a replay.
  private static let scoring: Int64 = 7

  /// The `scoring` of recorded settings, if it comes from a newer release.
  static func unknownScoring(in tree: Value) -> Value? {
    tree["scoring"].flatMap { (2...scoring).contains($0.int ?? 0) ? nil : $0 }
  }

  var tree: Value {
    var tree: Value = ["lang": .string(language.rawValue), "columns": .int(Int64(columns))]
    if isTerminal { tree["terminal"] = true }
    if isInteractive { tree["interactive"] = true }
    tree["scoring"] = .int(Self.scoring)
    if passMark != .lesson { tree["mark"] = .int(Int64(passMark.percent)) }
    if isStyled { tree["styled"] = true }
    if isAccessible { tree["accessible"] = true }
    if !completed.isEmpty { tree["completed"] = .array(completed.map { .string($0) }) }
    if let track { tree["track"] = .string(track) }
    if withholdsSolutions { tree["withheld"] = true }
    if let closingTime { tree["closes"] = .int(Int64(closingTime)) }
    return tree
  }

  init?(_ tree: Value) {
    guard let language = tree["lang"]?.string.flatMap(Language.init(rawValue:)),
      let columns = tree["columns"]?.int, (1...10_000).contains(columns),
      Self.unknownScoring(in: tree) == nil
    else { return nil }
    self.init(language: language, columns: Int(columns))
    isTerminal = tree["terminal"]?.bool ?? false
    isInteractive = tree["interactive"]?.bool ?? false
    if let percent = tree["mark"]?.int { passMark = PassMark(percent: Int(clamping: percent)) }
    isStyled = tree["styled"]?.bool ?? false
    isAccessible = tree["accessible"]?.bool ?? false
    completed = (tree["completed"]?.array ?? []).compactMap(\.string)
    track = tree["track"]?.string
    withholdsSolutions = tree["withheld"] == true
    closingTime = tree["closes"]?.int.map { Int(max(0, $0)) }
  }
}
