import LessonContent

/// Where the learner is inside a step.
package enum StepPhase: Hashable, Sendable {
  /// Something is to be read, or a walk is to begin.
  case reading
  /// Time stands at the n-th pause of a walk.
  case paused(Int)
  /// A question waits for its answer.
  case asking
  /// A task waits for its state.
  case working
  /// The step is done; the learner may look around.
  case over
  case complete
}

/// Where a learner is in a lesson.
package struct LessonPosition: Sendable {
  package let lesson: Lesson
  package let stepIndex: Int
  package let phase: StepPhase
  /// The line that moves on without doing what the lesson asks.
  package let lineToMoveOn: String

  package var step: Step { lesson.steps[stepIndex] }
}
