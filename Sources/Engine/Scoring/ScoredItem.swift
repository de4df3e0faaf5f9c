/// A unit of scoring: a lesson step, a quiz question or an exam task.
package struct ScoredItem: Hashable, Codable, Sendable {
  package enum Outcome: String, Codable, Sendable, CaseIterable {
    /// Not finished.
    case open
    case passed
    case failed
    /// The learner gave up and was shown the answer.
    case skipped
    /// Completed in an earlier session, so it earns no points in this one.
    case earlier
    /// Its check could not run, so a teacher has to decide.
    case unchecked
  }

  package var id: String
  /// `task`, `question` and so on.
  package var kind: String
  package var outcome: Outcome
  package var attempts = 0
  /// The number of hints that the learner asked for.
  package var hints = 0
  /// In thousandths of a point, so that halves need no fractions.
  package var score = 0
  package var maximum: Int
  /// The learner's last answer; nil if the item asks no question or has not been answered.
  package var answer: String?
  /// The correct answer; nil if the item asks no question or is still open.
  package var truth: String?
  /// For an `unchecked` item, the unsimulated feature that its check needed.
  package var reason: String?
  /// True if the item had a wrong prediction, which costs no points. Only reports set it.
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
