import Messages
import Scoring
import Simulation

/// How a console runs lines and prints their output. The session that owns the console sets these.
package struct ConsoleSettings: Sendable {
  package var language: Language
  /// True when the prompt returns as soon as a command ends, with the cascade still to come.
  package var isManual: Bool
  /// True in a copy that runs a check, which does not use the learner's credentials.
  package var isChecking: Bool = false
  /// The rules by which the next lines run.
  package var rules: Rules = .current
  /// True when nothing that happens here is graded.
  package var isSandbox: Bool = false
  /// Model time that passes before a line is taken in, as it does while somebody types it; none in lessons,
  /// where time belongs to the learner.
  package var typingTime = Milliseconds.zero
  /// The most model time that one line may take.
  package var longestLine: Milliseconds = .seconds(86_400)
  /// True when read-only lines take no model time while time stands still: in lessons, at breakpoints, in the past.
  package var isLookingFree = false
  /// True when output goes to a terminal.
  package var isTerminal = false
  package var columns = 80
  /// Sentences in place of boxes.
  package var isAccessible = false
  /// True during a scored task whose point is to find a cause: `why` then keeps it back.
  package var hidesCauses: Bool = false
  /// True in a lesson, whose learner has not met the simulator's event numbers.
  package var isLesson: Bool = false
  /// The machine where the prompt starts, if it is not the workstation.
  package var homeHost: String?
}
