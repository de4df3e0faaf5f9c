import Judging
import Typography

/// `kubestep check` uses this to test the feedback on the built-in course's wrong attempts. A
/// `Difference` is the sentence "expected X, found Y" that is shown under a failed goal.
extension Judgment {
  /// Three rows under a mark in an 80-column terminal.
  private static let longestDifference: Int = 222

  /// The first difference that a learner would see and find hard to read, because it is too long or
  /// contains a script or a truncated object.
  var unreadableDifference: String? {
    let shown: [Difference] =
      met.indices.flatMap { differences(ofGoal: $0).prefix(3) } + violations.map(\.difference)
    return shown.compactMap { $0.text(.english) }.first { text in
      let hasScript: Bool = [" | ", "$(", " && ", "jsonpath="].contains { text.contains($0) }
      let isCutOff: Bool = text.contains("found {") && text.hasSuffix("…")
      return hasScript || isCutOff || text.displayWidth > Self.longestDifference
    }
  }
}
