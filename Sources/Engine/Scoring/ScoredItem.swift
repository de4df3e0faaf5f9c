/// Something that points can be earned with: a step of a lesson, a question, a task of an exam.
package struct ScoredItem: Hashable, Sendable {
  package enum Outcome: String, Sendable, CaseIterable {
    /// Not finished.
    case open
    case passed
    case failed
    /// Left with the answer shown.
    case skipped
    /// Done in a session that is not part of this one: it earns nothing here.
    case earlier
    /// Its check could not run, so a teacher has to decide.
    case unchecked
  }

  package var id: String
  /// `task`, `question` and so on.
  package var kind: String
  package var outcome: Outcome
  package var attempts = 0
  /// Hints that were asked for.
  package var hints = 0
  /// In thousandths of a point, so that halves need no fractions.
  package var score = 0
  package var maximum: Int
  /// The last answer, and the right one; neither where nothing was asked or it is still open.
  package var answer: String?
  package var truth: String?
  /// The unsimulated feature that left it unchecked.
  package var reason: String?
  /// True in a report if a prediction in it was wrong, which costs nothing.
  package var isMispredicted: Bool = false

  package init(id: String, kind: String, outcome: Outcome = .open, maximum: Int) {
    self.id = id
    self.kind = kind
    self.outcome = outcome
    self.maximum = maximum
  }

  /// True when the item is open, with no attempts and no hints yet.
  package var isUntouched: Bool { outcome == .open && attempts == 0 && hints == 0 }
}
