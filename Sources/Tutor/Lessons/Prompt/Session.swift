import Console
import Explanations
import Files
import LessonContent
import Messages
import Simulation
import Tree

/// A conversation at a prompt, line by line: the sandbox, a lesson, an exam.
///
/// A session is its inputs: the same lines, files, edits, interrupts, surroundings and times give the same output and
/// the same points in every process. That is what recordings, grades and resuming are made of.
package protocol Session: Sendable {
  static var table: CommandTable<Self> { get }
  var mode: SessionMode { get }
  var surroundings: SessionSettings { get set }
  /// The console that commands run in. Using it builds a pending world.
  var console: Console { get }
  /// The console that knows the command names and the current prompt.
  var promptConsole: Console { get }
  /// The world that can be built in the background while the learner reads.
  var pendingWorld: DeferredConsole? { get }
  var course: Course? { get }

  // MARK: The prompt

  /// The prompt text before the cursor.
  var prompt: String { get }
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
  /// The line that Ctrl-C at an empty prompt stands for: it ends what would have kept the prompt on a real machine.
  var lineForInterrupt: String? { get }
  /// True when the line is complete; false when a quote or here-document continues on the next line.
  func isWhole(_ line: String) -> Bool
  func completions(_ line: String, cursor: Int, builtIn: Glossary) -> [Suggestion]
  var suggestionScope: SuggestionScope { get }
  /// The tutor's reply to a sentence or an unclear answer; nil for a line to submit.
  func reply(to line: String, builtIn glossary: Glossary) -> PromptReply?
  var helpPolicy: HelpPolicy { get }
  /// The text after `ask`; nil if the line is something else here, such as an answer.
  func question(in line: String) -> String?
  func reply(
    toQuestion question: String, isInteractive: Bool,
    search: (Language) -> CourseSearch
  ) -> QuestionReply
  /// The course with the learner's saved progress; nil if the session is waiting for another input.
  func lessonList(_ saved: [String: CourseList.Progress]) -> String?
  /// Shows a returning learner where they are.
  mutating func welcomeBack()
  /// What to show when solutions that were withheld are released.
  var solutions: [Span] { get }

  // MARK: Running a line

  /// Says how long the session has lasted, in milliseconds, when it asks for a line and when it gets one: for what has a
  /// time limit.
  mutating func pass(to time: Int64)
  mutating func submit(_ line: String)
  mutating func advance(events limit: Int) -> Advance
  mutating func supply(file path: String, _ text: String?, problem: String)
  /// Answers `wantsFile` with a file whose content is recorded only when it is read.
  mutating func supply(deferred file: DeferredFile)
  /// Answers `wantsEdit`; nil without a problem where there is no editor.
  mutating func supply(edited text: String?, problem: String)
  mutating func interrupt()
  /// Makes the next line end where its recording did.
  mutating func endLine(at cutoff: Cutoff?)
  /// Returns the output since the last call.
  mutating func takeSpans() -> [Span]
  /// The files that were finished since the last call, for whoever may write the disk.
  mutating func drainFiles() -> [(path: String, bytes: [UInt8])]
  /// The exit status of the last line.
  var exit: Int32 { get }
  /// How many events have happened.
  var eventCount: Int { get }
  /// The number of `advance` rounds spent on the current line; it fixes the position of an interrupt.
  var rounds: Int { get }

  // MARK: Progress

  var isOver: Bool { get }
  var isOutOfTime: Bool { get }
  /// Raises an exam's time limit. It never falls.
  mutating func extend(toMinutes limit: Int)
  /// What the learner asked for in place of this session.
  var handover: Handover? { get }
  /// False for a sandbox that has only been looked at.
  var hasActed: Bool { get }
  /// True when the learner has done everything that the session asks for.
  var isComplete: Bool { get }
  /// True when all graded work is done, even if the last page is still open.
  var isFinished: Bool { get }
  var hasPassed: Bool { get }
  /// The scored items in order, with the points earned so far; a sandbox has none.
  var items: [ScoredItem] { get }
  /// The index of the step, question or task on the screen.
  var itemIndex: Int { get }
  /// Nil in a sandbox, and once nothing is left to show.
  var heading: Heading? { get }
  /// The wording of the open question's choices, by letter.
  var openChoices: [String: String] { get }
  /// True when a question is open and the line cannot be read as an answer to it.
  func wouldRejectAnswer(_ line: String) -> Bool
  /// The answer that the line would give to the open question; nil when it gives none.
  func answer(in line: String) -> [String]?

  // MARK: Lessons

  /// The lesson, with the index of its current step.
  var lessonPosition: (lesson: Lesson, step: Int)? { get }
  var stepResults: [StepResult] { get }
  /// The lesson step that the next input belongs to.
  var stepID: String? { get }
  /// Moves on to the step that a recorded input belongs to; false if it is over or unknown.
  mutating func skipAhead(to id: String) -> Bool
  /// Takes the steps that a transcript took.
  mutating func follow(_ ids: [String])
  /// The IDs of the scored steps whose solution has been shown.
  var viewedSolutions: [String] { get }
  var isPredictingAtPause: Bool { get }
  var pausedChange: (change: VisibleChange, unseen: [VisibleChange])? { get }
  var walkStart: Instant? { get }
  var shownWalkPause: Walk.Pause? { get }
  var focus: Focus { get }
  var namedScene: SceneKind? { get }

  // MARK: Quizzes and exams

  var quizQuestion: QuizQuestion? { get }
  var tasks: [ExamTask] { get }
  /// The inputs that solve every task and submit the exam.
  var referenceInputs: [String]? { get }
  /// The results that `--json` prints.
  var tree: Value { get }
}

extension Session {
  package var promptConsole: Console { console }
  package var pendingWorld: DeferredConsole? { nil }
  package var isLookingBack: Bool { false }
  package var isInPast: Bool { isLookingBack }
  package var helpPolicy: HelpPolicy { HelpPolicy() }
  package var lineForInterrupt: String? { nil }
  package var suggestionScope: SuggestionScope { .closed }
  package func lessonList(_ saved: [String: CourseList.Progress]) -> String? { nil }
  package mutating func welcomeBack() {}
  package var solutions: [Span] { [] }
  package mutating func pass(to time: Int64) {}
  package var isOver: Bool { false }
  package var isOutOfTime: Bool { false }
  package mutating func extend(toMinutes limit: Int) {}
  package var handover: Handover? { nil }
  package var hasActed: Bool { true }
  package var isComplete: Bool { true }
  package var isFinished: Bool { isComplete }
  package var hasPassed: Bool { isComplete && items.allSatisfy { $0.score == $0.maximum } }
  package var items: [ScoredItem] { [] }
  package var itemIndex: Int { 0 }
  package var heading: Heading? { nil }
  package var outline: [StepRow] { [] }
  package func wouldRejectAnswer(_ line: String) -> Bool { false }
  package func answer(in line: String) -> [String]? { nil }
  package var lessonPosition: (lesson: Lesson, step: Int)? { nil }
  package var stepResults: [StepResult] { [] }
  package var stepID: String? { nil }
  package mutating func skipAhead(to id: String) -> Bool { true }
  package mutating func follow(_ ids: [String]) {}
  package var viewedSolutions: [String] { [] }
  package var isPredictingAtPause: Bool { false }
  package var pausedChange: (change: VisibleChange, unseen: [VisibleChange])? { nil }
  package var walkStart: Instant? { nil }
  package var shownWalkPause: Walk.Pause? { nil }
  package var focus: Focus { Focus() }
  package var namedScene: SceneKind? { nil }
  package var quizQuestion: QuizQuestion? { nil }
  package var tasks: [ExamTask] { [] }
  package var referenceInputs: [String]? { nil }
  package var tree: Value { .null }

  package var language: Language { surroundings.language }

  package func driverCommand(in line: String) -> (command: DriverCommand, arguments: [String])? {
    Self.table.driverCommand(in: line)
  }

  /// Returns the output since the last call, without its styles.
  package mutating func takeText() -> String { takeSpans().map(\.text).joined() }

  /// Runs a line to its end, with no editor, and returns its output.
  package mutating func run(
    _ line: String, readFile: (String) -> (text: String?, problem: String)
  ) -> [Span] {
    submit(line)
    while true {
      switch advance(events: 2_000) {
      case .running, .longWait, .cutOff: continue
      case .finished: return takeSpans()
      case .wantsFile(let path):
        let found: (text: String?, problem: String) = readFile(path)
        supply(file: path, found.text, problem: found.problem)
      case .wantsEdit: supply(edited: nil, problem: "")
      }
    }
  }
}

extension Console: Session {
  package var mode: SessionMode { .sandbox }
  package var console: Console { self }

  package mutating func takeSpans() -> [Span] {
    let notes: [Span] = drainNotes().map { Span(.limitation, $0 + "\n") }
    return drainPieces().map { Span($0) } + notes
  }
}
