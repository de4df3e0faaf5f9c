import AppSupport
import Assignments
import Grades
import Hashing
import Scoring
import Tree

/// The replayed scores and the flags of one assignment, published for students' servers, which
/// cannot read the cache. A student's server computes its `GradeRecord` from them instead of
/// replaying anything. They hold no name, input or evidence, and the teacher's grading never reads
/// them.
package struct PublishedResults {
  private let path: String
  private let fullCredit: [String]

  /// - Parameter folder: the class's `assignments/`.
  package init(of file: AssignmentFile, in folder: String) {
    path = folder + "/.results/" + SHA256.hex(of: file.id).prefix(24)
    fullCredit = file.fullCredit
  }

  package func write(_ attempts: [Grade]) {
    let text: String = attempts.filter { !$0.isPending }.map { replayed in
      let attempt: Grade = replayed.givingFullCredit(for: fullCredit)
      var item = ScoredItem(
        id: "", kind: "task", outcome: .passed, maximum: attempt.points.maximum)
      item.score = attempt.points.score
      var result = Grade("", status: attempt.status)
      result.items = attempt.items.isEmpty ? [] : [item]
      result.kind = attempt.kind
      result.lines = attempt.lines
      result.minutes = attempt.minutes
      result.recorded = attempt.recorded
      result.isCompleted = attempt.isCompleted
      result.history = attempt.history
      result.history.dates = []
      let total = { (point: AttemptHistory.Milestone) in
        AttemptHistory.Milestone(inputs: point.inputs, score: point.score)
      }
      result.history.milestones = attempt.history.milestones.map(total)
      result.history.checkpoint = attempt.history.checkpoint.map(total)
      result.flags = attempt.flags.map {
        $0.code == .fullCredit ? $0 : GradeFlag($0.code, .none)
      }
      return key(of: attempt) + result.storedTree.json() + "\n"
    }.joined()
    guard text != Disk.read(path).text ?? "" else { return }
    Disk.makeFolder(Disk.folder(of: path), mode: 0o775)
    try? AtomicFile.write(text, to: path, mode: 0o644)
  }

  /// The result for an attempt as it is recorded; nil if it has changed since it was graded.
  package func result(for recorded: Grade) -> Grade? {
    let key: [UInt8] = Array(self.key(of: recorded).utf8)
    guard let line = Disk.read(path).text?.utf8Lines.first(where: { $0.starts(with: key) }),
      var result = (try? Value(json: Array(line.dropFirst(key.count)))).flatMap(Grade.init)
    else { return nil }
    result.history.clock = recorded.history.clock
    result.history.dates = recorded.history.dates
    return result
  }

  /// A digest that identifies an attempt's state. It is not the file's digest, because reopening
  /// finished work changes the file.
  private func key(of attempt: Grade) -> String {
    let history: AttemptHistory = attempt.history
    let isFinished: Bool = history.isExam || history.clock.isFinished
    let facts: String =
      "\(attempt.attemptNumber) \(history.clock.start) \(history.workDone) \(isFinished)"
      + fullCredit.map { " " + $0 }.joined()
    return SHA256.hex(of: (attempt.status == .unreadable ? "" : attempt.learner) + "\n" + facts)
      .prefix(24) + " "
  }
}
