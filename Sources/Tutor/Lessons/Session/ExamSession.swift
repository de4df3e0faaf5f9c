import LessonContent
import Scoring

/// What only an exam has: tasks and a time limit.
package protocol ExamSession: Session {
  /// Sets the session's elapsed time in milliseconds, for time limits. Call it when the prompt
  /// appears and when a line is entered.
  mutating func setElapsedTime(to time: Int64)
  /// Raises an exam's time limit. It never lowers the limit.
  mutating func extend(toMinutes limit: Int)
  var isOutOfTime: Bool { get }
  var tasks: [ExamTask] { get }
  var examStatus: ExamStatus? { get }
  /// The indexes of the scoring criteria (marks) that each exam task missed; empty unless the
  /// report shows them.
  var reportedMisses: [[Int]] { get }
  /// The items as they would be scored if time ran out now.
  var itemsAtTimeLimit: [ScoredItem] { get }
  /// The inputs that solve every task and submit the exam.
  var referenceInputs: [String]? { get }
  /// Ignores the commands of every other exam task, which makes a replay of one task fast.
  mutating func skipTasks(except index: Int)
}

extension ExamSession {
  package var asExam: (any ExamSession)? {
    get { self }
    set { self = newValue as? Self ?? self }
  }
}
