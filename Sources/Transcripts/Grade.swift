import Console
import Lessons
import Tree

/// The result of replaying a transcript: whether it came out as recorded, and the points earned.
///
/// It is a plain value that can be written and read back, since each transcript is graded in a process of its own.
package struct Grade: Hashable, Sendable {
  /// The file, as it was named.
  package var file: String
  /// Why it could not be graded; nothing else is known then.
  package var problem: String?
  /// The exit status that goes with the problem.
  package var problemStatus: Int32 = 2

  package var kind = ""
  package var learner = ""
  /// The lesson with its version, as recorded and as replayed.
  package var lesson = ""
  package var lessonVersion = ""
  package var replayedVersion = ""
  package var engine = ""
  package var lines = 0
  /// Milliseconds from the beginning to the last line.
  package var time: Int64 = 0
  package var items: [ScoredItem] = []
  package var isCompleted = false
  /// True when the file's last line is truncated.
  package var isTorn = false
  /// True when the recording was ended properly.
  package var isEnded = false
  /// The first line of the file that is not as it was recorded.
  package var changedAt: Int?
  package var divergence: Replay.Divergence?
  /// The mark that the grader has set.
  package var givenMark: PassMark?

  package init(_ file: String, problem: String, status: Int32) {
    self.file = file
    self.problem = problem
    problemStatus = status
  }

  package init(_ file: String, _ transcript: Transcript, _ start: SessionStart, _ replay: Replay) {
    self.file = file
    kind = start.kind
    learner = start.learner
    lesson = start.setup["lesson"]?.string ?? ""
    lessonVersion = start.setup["version"]?.string ?? ""
    engine = start.engine
    lines = replay.played
    time = transcript.lines.last?.record.time ?? 0
    items = replay.session.items
    isCompleted = replay.session.isComplete
    isTorn = transcript.isTorn
    isEnded = transcript.isComplete
    changedAt = transcript.changedAt
    divergence = replay.divergence
  }

  package var score: Int { items.reduce(0) { $0 + $1.score } }
  package var maximum: Int { items.reduce(0) { $0 + $1.maximum } }
  /// True when the transcript is unchanged and replays as recorded.
  package var isGenuine: Bool { problem == nil && divergence == nil && changedAt == nil }

  /// True when the pass mark was reached; nil when there is none, as in a sandbox.
  package var hasPassed: Bool? {
    guard isGenuine, lines > 0 else { return false }
    guard !items.isEmpty else { return nil }
    return isCompleted && mark.isReached(by: score, of: maximum)
  }

  /// The mark to pass; a quiz and an interview need only be finished.
  var mark: PassMark {
    givenMark ?? (kind == "lesson" ? .lesson : PassMark(percent: kind == "exam" ? Exam.mark : 0))
  }

  /// 4 where the replay is not what was recorded, 1 where the mark was not reached, else 0.
  package var exitStatus: Int32 {
    if problem != nil { return problemStatus }
    return !isGenuine ? 4 : hasPassed == false ? 1 : 0
  }
}
