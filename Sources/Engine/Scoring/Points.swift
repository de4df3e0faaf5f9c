/// A score and its maximum, in thousandths of a point.
package struct Points: Hashable, Codable, Sendable {
  package var score: Int
  package var maximum: Int

  package init(score: Int, maximum: Int) {
    self.score = score
    self.maximum = maximum
  }

  package init(_ items: [ScoredItem]) {
    score = items.reduce(0) { $0 + $1.score }
    maximum = items.reduce(0) { $0 + $1.maximum }
  }

  /// The score in thousandths of a percent, rounded to 0.01%: 2 of 3 gives 66,670. Nil if the
  /// maximum is 0.
  package var percent: Int? {
    // Computes hundredths of a percent, rounding half up, and then scales by 10.
    maximum > 0 ? (score * 20_000 + maximum) / (2 * maximum) * 10 : nil
  }

  /// Compares percentages rather than scores, because two attempts can have different maximums.
  package func exceeds(_ other: Points) -> Bool { percent ?? 0 > other.percent ?? 0 }

  /// `7.5/10`.
  package var text: String { "\(score.points)/\(maximum.points)" }
}

extension [ScoredItem] {
  /// True if both lists have the same items with the same points, in any order. An item counts if
  /// it has earned points, or if it is finished and could have earned some.
  package func hasSamePoints(as other: [ScoredItem]) -> Bool {
    let scored = { (items: [ScoredItem]) in
      Set(
        items.filter { $0.score > 0 || $0.maximum > 0 && $0.outcome != .open }
          .map { "\($0.id) \($0.score) \($0.maximum)" })
    }
    return scored(self) == scored(other)
  }
}
