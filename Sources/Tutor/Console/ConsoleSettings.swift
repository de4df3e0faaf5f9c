import Messages
import Simulation

/// How a console runs lines and prints their output. The session that owns the console sets these.
package struct ConsoleSettings: Sendable {
  package var language: Language
  /// True when the prompt returns as soon as a command ends, before the cluster has reacted.
  package var isManual: Bool
  /// True in a copy that runs a check, which does not use the learner's credentials.
  package var isChecking: Bool = false
  /// True to print the notes that are marked `isDifference`.
  package var notesDifferences: Bool = false
  /// True when nothing that happens here is graded.
  package var isSandbox: Bool = false
  /// The simulated time that passes before each line, to model typing. It is zero in lessons, where
  /// the learner controls the clock.
  package var typingTime = Milliseconds.zero
  /// The most simulated time that one line may take.
  package var lineTimeLimit: Milliseconds = .seconds(86_400)
  /// True if read-only lines take no simulated time while the clock is paused: in lessons, at
  /// breakpoints and in the past.
  package var readsTakeNoTime = false
  /// True when output goes to a terminal.
  package var isTerminal = false
  package var columns = 80
  /// True to print sentences instead of drawings, for a screen reader.
  package var isAccessible = false
  /// True during a scored task whose point is to find a cause, which `why` must then not reveal.
  package var hidesCauses: Bool = false
  /// True in a lesson, whose learner has not met the simulator's event numbers.
  package var isLesson: Bool = false
  /// The machine where the prompt starts, if it is not the workstation.
  package var homeHost: String?
}
