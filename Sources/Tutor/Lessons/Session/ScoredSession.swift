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

  var quizQuestion: QuizQuestion? { get }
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
  package var quizQuestion: QuizQuestion? { nil }
  package func firstTries(scoredAs items: [ScoredItem]) -> [FirstTry] { [] }
}
