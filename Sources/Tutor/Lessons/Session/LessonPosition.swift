import LessonContent

/// The learner's progress within a step.
package enum StepPhase: Hashable, Sendable {
  /// The learner is reading a text step, or the introduction to a walk.
  case reading
  /// A walk is stopped at the pause with this index.
  case paused(Int)
  /// A question waits for its answer.
  case asking
  /// A task is not solved yet.
  case working
  /// The step is done. The learner can run commands before continuing.
  case over
  /// The whole lesson is done.
  case complete
}

/// Where a learner is in a lesson.
package struct LessonPosition: Sendable {
  package let lesson: Lesson
  package let stepIndex: Int
  package let phase: StepPhase
  /// The input that advances the lesson without doing what it asks: `skip`, or an empty line.
  package let lineToMoveOn: String

  package var step: Step { lesson.steps[stepIndex] }
}
