/// The share of the points that it takes to pass.
package struct PassMark: Hashable, Sendable {
  package let percent: Int

  /// The mark of a lesson unless another is given.
  package static let lesson = PassMark(percent: 60)

  package init(percent: Int) { self.percent = min(max(percent, 0), 100) }

  /// The fewest points that pass.
  package func needed(of maximum: Int) -> Int {
    maximum / 100 * percent + (maximum % 100 * percent + 99) / 100
  }

  package func isReached(by score: Int, of maximum: Int) -> Bool { score >= needed(of: maximum) }
}
