/// A wrong prediction at a walk's pause, which is not a scored item.
package struct MissedGuess: Hashable, Sendable {
  package let answer: String
  package let truth: String

  package init(answer: String, truth: String) {
    self.answer = answer
    self.truth = truth
  }
}
