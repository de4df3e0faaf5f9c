import Cluster
import Messages
import Snapshots
import Timeline

/// The notes about limitations. They belong to the session, so rewinding does not repeat them.
struct Notes: Sendable {
  fileprivate var shown = LimitationLog()
  /// The number of entries in the world's log that have been seen.
  var position: Int = 0
  fileprivate var pending: [Limitation] = []
  /// The process and the event of the last failed lookup that got a hint.
  var explainedLookup: [Int] = []
  /// What to say if the current line fails.
  var hintOnFailure: Text?
}

extension Console {
  /// Shows a note after the line's output, unless its subject has had one.
  mutating func report(_ limitation: Limitation) {
    if running.notes.shown.report(limitation) {
      running.notes.pending.append(limitation)
    }
  }

  /// Reports what is new in the log of the world, or of a copy that a read-only line ran on.
  mutating func collectNotes(from log: LimitationLog) {
    for limitation in log.entries.dropFirst(running.notes.position) { report(limitation) }
    running.notes.position = timeline.world.limitations.entries.count
  }

  mutating func hintIfFailed() {
    guard let hint = running.notes.hintOnFailure else { return }
    running.notes.hintOnFailure = nil
    if running.exit != 0 {
      running.pieces.append(PrintedText(hint[language] + "\n", isError: true))
    }
  }

  /// A world and a session report each limitation once. After this, they report it again.
  package mutating func forgetLimitations() {
    running.notes = Notes()
    guard !world.limitations.entries.isEmpty else { return }
    var fresh: World = world
    fresh.limitations = LimitationLog()
    timeline = Timeline(fresh)
    timeline.reduceCheckpoints()
  }

  /// The notes since then that are neither advice nor about a mistake.
  package var recentLimitations: [Limitation] {
    running.notes.shown.entries.filter { $0.mistake == nil && !$0.isAdvice }
  }

  package var firstLimitation: Limitation? { recentLimitations.first }

  package mutating func drainNotes(onlyMistakes: Bool = false) -> [String] {
    let notes: [Limitation] = running.notes.pending.filter { !onlyMistakes || $0.mistake != nil }
    running.notes.pending.removeAll { !onlyMistakes || $0.mistake != nil }
    return notes.map { $0.note[language] }
  }
}
