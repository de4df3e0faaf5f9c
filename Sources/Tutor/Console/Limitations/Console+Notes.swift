import Cluster
import Messages
import Snapshots
import Timeline

/// The notes about limitations. They belong to the session, so rewinding does not repeat them.
struct Notes: Sendable {
  fileprivate var shown = LimitationLog()
  /// How many entries of the world's limitation log have been collected.
  var position: Int = 0
  fileprivate var pending: [Limitation] = []
  /// The process ID and event number of the last failed DNS lookup that got a hint.
  var explainedLookup: [Int] = []
  /// The hint to print if the current line fails.
  var hintOnFailure: Text?
}

extension Console {
  /// Queues a note to follow the line's output, unless one on the same subject was already shown.
  mutating func report(_ limitation: Limitation) {
    guard settings.notesDifferences || !limitation.isDifference else { return }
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

  /// The limitations reported since `forgetLimitations`, except advice and notes about mistakes.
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
