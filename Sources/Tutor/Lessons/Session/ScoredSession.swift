import LessonContent
import Messages
import Scoring
import Tree

/// The item that the learner is working on and the points earned, for transcripts, grades and
/// reports.
package protocol ScoredSession: RunningSession {
  /// The scored items in order, with the points earned so far; a sandbox has none.
  var items: [ScoredItem] { get }
  /// The index of the step, question or task on the screen.
  var itemIndex: Int { get }
  /// Nil in a sandbox, and once nothing is left to show.
  var heading: Heading? { get }
  /// True when the learner has done everything that the session asks for.
  var isComplete: Bool { get }
  /// True when all graded work is done, even if the last page is still open.
  var isFinished: Bool { get }
  var hasPassed: Bool { get }
  /// The score of each finished item, in thousandths of a point, for scheduling reviews.
  var reviewScores: [(id: String, score: Int)] { get }
  /// The results that `--json` prints.
  var tree: Value { get }

  var lessonPosition: LessonPosition? { get }
  var stepResults: [StepResult] { get }
  /// The IDs of the scored steps whose solution has been shown.
  var viewedSolutions: [String] { get }
  /// A wrong prediction at a walk's pause that the last line revealed.
  var missedGuess: MissedGuess? { get }
  /// The IDs of the steps with a wrong prediction.
  var mispredictedSteps: [String] { get }
  /// The first goal or guard of a lesson's open task that fails.
  var failedGoal: Text? { get }

  var quizQuestion: QuizQuestion? { get }
  var tasks: [ExamTask] { get }
  var examStatus: ExamStatus? { get }
  /// The indexes of the scoring criteria (marks) that each exam task missed; empty unless the
  /// report shows them.
  var reportedMisses: [[Int]] { get }
  /// The items as they would be scored if time ran out now.
  var itemsAtTimeLimit: [ScoredItem] { get }
  /// The inputs that solve every task and submit the exam.
  var referenceInputs: [String]? { get }
  /// The result of the first try at each question of a quiz, or each task of an exam.
  func firstTries(scoredAs items: [ScoredItem]) -> [FirstTry]
}

extension ScoredSession {
  package var items: [ScoredItem] { [] }
  package var itemIndex: Int { 0 }
  package var heading: Heading? { nil }
  package var isComplete: Bool { true }
  package var isFinished: Bool { isComplete }
  package var hasPassed: Bool { isComplete && items.allSatisfy { $0.score == $0.maximum } }
  package var reviewScores: [(id: String, score: Int)] {
    items.filter { $0.outcome != .open }.map { ($0.id, $0.score) }
  }
  package var tree: Value { .null }
  package var lessonPosition: LessonPosition? { nil }
  package var stepResults: [StepResult] { [] }
  package var viewedSolutions: [String] { [] }
  package var missedGuess: MissedGuess? { nil }
  package var mispredictedSteps: [String] { [] }
  package var failedGoal: Text? { nil }
  package var quizQuestion: QuizQuestion? { nil }
  package var tasks: [ExamTask] { [] }
  package var examStatus: ExamStatus? { nil }
  package var reportedMisses: [[Int]] { [] }
  package var itemsAtTimeLimit: [ScoredItem] { items }
  package var referenceInputs: [String]? { nil }
  package func firstTries(scoredAs items: [ScoredItem]) -> [FirstTry] { [] }
}
