/// A `while` or `until` loop that a shell is in. It polls unless a number that it compares approaches its bound.
package struct RunningLoop: Sendable {
  private static let mostComparisons: Int = 32

  /// The start of its source text, on one line.
  let text: String
  /// The script and line, as in `wait.sh:3`; nil for a typed loop.
  let location: String?
  /// False if only a signal can end the loop.
  let hasExit: Bool
  private var iterationsWithoutProgress: Int = 0
  /// The smallest difference between the operands of each comparison so far.
  private var distances: [String: UInt64] = [:]

  package init(text: String, location: String?, hasExit: Bool) {
    self.hasExit = hasExit
    self.text = text
    self.location = location
  }

  /// A counter needs two iterations to show its direction.
  var isPolling: Bool { iterationsWithoutProgress >= 2 }

  package mutating func endIteration() { iterationsWithoutProgress += 1 }

  /// - Parameter site: identifies the comparison in the source text.
  package mutating func compare(_ left: Int64, _ right: Int64, at site: String) {
    let distance = UInt64(bitPattern: max(left, right) &- min(left, right))
    if let closest = distances[site] {
      guard distance < closest else { return }
      iterationsWithoutProgress = 0
    } else if distances.count == Self.mostComparisons {
      return
    }
    distances[site] = distance
  }
}
