/// The percentage of the points that is required to pass.
package struct PassMark: Hashable, Codable, Sendable {
  package let percent: Int

  /// The default for a lesson.
  package static let lesson = PassMark(percent: 60)

  package init(percent: Int) { self.percent = min(max(percent, 0), 100) }

  /// The minimum passing score, rounded up. Dividing `maximum` first avoids an overflow.
  package func needed(of maximum: Int) -> Int {
    maximum / 100 * percent + (maximum % 100 * percent + 99) / 100
  }

  package func isReached(by score: Int, of maximum: Int) -> Bool { score >= needed(of: maximum) }
}
