import Cluster
import Resources

/// The notes about limitations. They belong to the session, so rewinding does not repeat them.
struct Notes: Sendable {
  fileprivate var shown = LimitationLog()
  /// The number of entries in the world's log that have been seen.
  fileprivate var position: Int = 0
  fileprivate var pending: [String] = []
  /// What to say if the current line fails.
  var hintOnFailure: Text?
}

extension Console {
  /// Shows a note after the line's output, unless its subject has had one.
  mutating func report(_ limitation: Limitation) {
    if notes.shown.report(limitation) { notes.pending.append(limitation.note[language]) }
  }

  /// Reports what is new in the log of the world, or of a copy that a read-only line ran on.
  mutating func collectNotes(from log: LimitationLog) {
    for limitation in log.entries.dropFirst(notes.position) { report(limitation) }
    notes.position = timeline.world.limitations.entries.count
  }

  mutating func hintIfFailed() {
    guard let hint = notes.hintOnFailure else { return }
    notes.hintOnFailure = nil
    if exit != 0 { pieces.append((true, hint[language] + "\n")) }
  }

  package mutating func drainNotes() -> [String] {
    defer { notes.pending = [] }
    return notes.pending
  }
}
