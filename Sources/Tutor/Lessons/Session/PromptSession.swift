import Console
import LessonContent
import Messages

/// The support that a terminal or a web page needs at the prompt: completion, replies to questions,
/// and navigation.
package protocol PromptSession: RunningSession {
  static var table: CommandTable<Self> { get }
  /// The prompt for a web page, which shows the step and the clock separately. It indicates only
  /// the machine, and whether the session is in the past.
  var shortPrompt: String { get }
  /// The buttons, checklist and clock that go with the prompt.
  var controls: Controls { get }
  var outline: [StepRow] { get }
  /// True when `exit` leaves a machine rather than the session.
  var isElsewhere: Bool { get }
  /// True when a shell reads the next line, and not a program such as `cat` or a database client.
  var isAtShell: Bool { get }
  /// True when the learner has gone back in time; `exit` returns to the present.
  var isLookingBack: Bool { get }
  /// True when the prompt is marked as being in the past.
  var isInPast: Bool { get }
  /// The line to submit for Ctrl-C at an empty prompt. It stops a command that would still be in
  /// the foreground on a real machine.
  var lineForInterrupt: String? { get }
  /// True when the line is complete; false when a quote or here-document continues on the next line.
  func isWhole(_ line: String) -> Bool
  func completions(_ line: String, cursor: Int, builtIn: Glossary) -> [Suggestion]
  var suggestionScope: SuggestionScope { get }

  /// The tutor's reply to a sentence or an unclear answer; nil for a line to submit.
  func reply(to line: String, builtIn glossary: Glossary) -> PromptReply?
  func reply(
    toQuestion question: String, isInteractive: Bool,
    search: (Language) -> CourseSearch
  ) -> QuestionReply
  var helpPolicy: HelpPolicy { get }
  /// The text after `ask`; nil if the line is something else here, such as an answer.
  func question(in line: String) -> String?
  /// Shows a returning learner where they are.
  mutating func welcomeBack()
  /// The text to show when withheld solutions are released.
  var solutions: [Span] { get }
  /// False for a sandbox in which only read-only commands have run.
  var hasActed: Bool { get }
}

extension PromptSession {
  package var shortPrompt: String { promptConsole.promptElsewhere ?? "$ " }
  package var outline: [StepRow] { [] }
  package var isLookingBack: Bool { false }
  package var isInPast: Bool { isLookingBack }
  package var lineForInterrupt: String? { nil }
  package var suggestionScope: SuggestionScope { .closed }
  package var helpPolicy: HelpPolicy { HelpPolicy() }
  package mutating func welcomeBack() {}
  package var solutions: [Span] { [] }
  package var hasActed: Bool { true }

  package func driverCommand(in line: String) -> (command: DriverCommand, arguments: [String])? {
    Self.table.driverCommand(in: line)
  }
}
