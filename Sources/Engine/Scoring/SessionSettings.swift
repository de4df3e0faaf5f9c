import Messages

/// The settings that shape a session's output: the terminal, the language, the learner's earlier progress.
package struct SessionSettings: Hashable, Sendable {
  package var language = Language.english
  package var columns = 80
  /// True when output goes to a terminal.
  package var isTerminal = false
  /// True when a person types the input, so that a lesson can ask for confirmation.
  package var isInteractive: Bool = false
  /// The rules by which the next inputs run and are scored.
  package var rules: Rules = .current
  /// True when the output can show styles.
  package var isStyled = false
  /// Sentences in place of boxes.
  package var isAccessible = false
  /// Ids of lessons that were completed before.
  package var completed: [String] = []
  /// The ID of the track that a lesson's ending follows; nil for the course's first.
  package var track: String?
  /// The mark by which a lesson tells its result; a grade goes by the grader's own.
  package var mark = PassMark.lesson
  /// True while a class server keeps an assignment's solutions closed.
  package var withholdsSolutions: Bool = false
  /// The seconds from an exam's start until its assignment closes on a class server.
  package var closingTime: Int?
  /// True when only the score is needed, so that pages are not rendered. It is never recorded.
  package var isHeadless: Bool = false

  package var hasTerminalLayout: Bool { isTerminal && rules.laysOutCommands }

  package init(language: Language = .english, columns: Int = 80) {
    self.language = language
    self.columns = columns
  }
}
