/// A wrong prediction at a pause in a lesson's `walk` step. Such predictions are not scored items,
/// so they are recorded separately.
package struct MissedGuess: Hashable, Sendable {
  package let answer: String
  /// The correct answer.
  package let truth: String

  package init(answer: String, truth: String) {
    self.answer = answer
    self.truth = truth
  }
}
