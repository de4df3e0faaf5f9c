import Messages

/// The settings that affect a session's output: the terminal, the language and the learner's
/// earlier progress. A transcript records them, so that a replay gives the same output.
package struct SessionSettings: Hashable, Sendable {
  package var language = Language.english
  package var columns = 80
  /// True when output goes to a terminal.
  package var isTerminal = false
  /// True when a person types the input, so that a lesson can ask for confirmation.
  package var isInteractive: Bool = false
  /// True when the output can show styles.
  package var isStyled = false
  /// True for screen readers: diagrams and boxes are replaced with sentences.
  package var isAccessible = false
  /// The IDs of the lessons that the learner has already completed.
  package var completed: [String] = []
  /// The ID of the track from which the next lesson is suggested; nil for the course's first track.
  package var track: String?
  /// The pass mark that a lesson shows in its result. Grading uses the grader's pass mark instead.
  package var passMark = PassMark.lesson
  /// True until a class server releases the assignment's solutions.
  package var withholdsSolutions: Bool = false
  /// The seconds from an exam's start until its assignment closes on a class server.
  package var closingTime: Int?
  /// True when only the score is needed, so that pages are not rendered. It is never recorded.
  package var isHeadless: Bool = false

  package init(language: Language = .english, columns: Int = 80) {
    self.language = language
    self.columns = columns
  }
}
