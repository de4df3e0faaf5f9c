import LessonContent

/// A question whose verdict is on the screen.
struct ClosedQuestion: Sendable {
  /// The pause that asked it; nil for a step's own question.
  let pause: Walk.Pause?
  /// Nil if the learner skipped it.
  let answer: [String]?
  let truth: [String]
  let isRight: Bool
}
