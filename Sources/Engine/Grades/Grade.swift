import Messages
import Scoring
import TranscriptFormat

/// One row of a grade report. It round-trips through JSON, because worker processes compute it.
package struct Grade: Hashable, Sendable {
  /// How far the score can be trusted. Later cases take precedence.
  package enum Status: String, CaseIterable, Sendable {
    /// The file is intact, and its inputs earn the recorded score.
    case verified
    /// The file is intact, but this engine and course cannot confirm its score.
    case unverified
    case wrongAssignment = "wrong-assignment"
    case modified
    case unreadable
    case missing
  }

  /// Whether the replay's output matches the recording. It never affects the verdict.
  package enum Screen: String, Sendable {
    case same, different
    case notCompared = "not-compared"
  }

  /// Another student's run with unusually similar inputs. It is not a flag.
  package struct Resemblance: Hashable, Sendable {
    package let file: String
    package let learner: String
    /// The distinct inputs that both runs have, and that either has.
    package let shared: Int
    package let total: Int

    package init(file: String, learner: String, shared: Int, total: Int) {
      self.file = file
      self.learner = learner
      self.shared = shared
      self.total = total
    }
  }

  package var file: String
  package private(set) var status: Status
  /// Why there is no replayed score.
  package var problem: String?
  /// The exit code of a problem with the course rather than with the transcript.
  package var problemExitCode: Int32?
  package var remarks: [GradeFlag] = []

  package var kind: String = ""
  /// The ID in the transcript.
  package var learner: String = ""
  /// The roster ID and name of whoever handed the file in.
  package var student: String = ""
  package var name: String = ""
  package var assignment: String = ""
  /// The assignment's title, in the report's language.
  package var title: String = ""
  package var lesson: String = ""
  package var lessonVersion: String = ""
  package var replayedVersion: String = ""
  package var engine: String = ""
  package var build: String = ""
  package var content: String = ""
  package var seed: String = ""
  /// An exam's time limit.
  package var minutes: Int?
  /// The start, and the last input that affected the result, as RFC 3339 times.
  package var started: String = ""
  package var finished: String = ""

  package var lines: Int = 0
  package var questions: [QuestionRecord] = []
  /// The free help other than hints and questions.
  package var help: [Moment] = []
  /// Milliseconds from the start to the last input.
  package var time: Int64 = 0
  /// What the inputs earn in the replay.
  package var items: [ScoredItem] = []
  /// What the transcript says they earned.
  package var recorded: Points?
  /// The score at the student's deadline, if the work continued past it.
  package var atDeadline: Points?
  /// The grade that the teacher gave instead, in thousandths of a percent.
  package var decidedPercent: Int?
  package var isCompleted: Bool = false
  /// True when the file's last line is truncated.
  package var isTorn: Bool = false
  /// True when the recording has its end record.
  package var isEnded: Bool = false
  /// The first line of the file that does not match its digest.
  package var changedAt: Int?
  package var divergence: Divergence?
  package var screen: Screen = .notCompared
  package var mark: PassMark = .lesson
  /// Digests that copies of this work share.
  package var fingerprints = Fingerprints()
  /// What the search for near copies compares. Reports leave it out.
  package var inputs = InputProfile()

  package var history = AttemptHistory()
  /// The attempt's number on a class server.
  package var attemptNumber: Int = 1
  /// True if the teacher has changed the work, and the student has begun the new one.
  package var isSuperseded: Bool = false
  /// True if `items` are as recorded, because there has been no replay yet.
  package var isPending: Bool = false
  /// The student's grade record. Only a report's row has it.
  package var summary: GradeSummary?
  /// False for a report's row if another row of the student has the attempt that counts.
  package var isCounted: Bool = true
  package var resemblance: Resemblance?

  /// Only the HTML report has an outline and a replay page.
  package var outline: StepOutline?
  /// The file name of the replay page, or else the reason why it could not be written.
  package var page: String?
  package var pageProblem: String?

  package init(_ file: String, status: Status = .verified, problem: String? = nil) {
    self.file = file
    self.status = status
    self.problem = problem
  }

  package var points: Points { Points(items) }

  /// Adds a remark, and takes the status that it implies unless the present one is more serious.
  package mutating func add(_ remark: GradeFlag) {
    remarks.append(remark)
    status = Status.allCases.last { $0 == status || $0 == remark.code.status } ?? status
  }

  package mutating func add(_ code: GradeFlag.Code, _ english: String, _ chinese: String) {
    add(GradeFlag(code, Text(english, chinese)))
  }

  package mutating func translate(to language: Language) {
    for index in remarks.indices { remarks[index].message = remarks[index].text[language] }
  }

  /// Records that the replay could not start or finish.
  package mutating func fail(_ reason: String) {
    problem = reason
    let score: String = recorded?.text ?? "?"
    add(.unverified, "recorded \(score), not replayed", "记录得分 \(score)，未能重放")
  }

  /// Records that the replay was cut off, which says nothing about the work.
  package mutating func leaveUngraded(_ reason: String, retry: GradeFlag) {
    items = []
    atDeadline = nil
    fail(reason)
    add(retry)
  }

  package func has(_ code: GradeFlag.Code) -> Bool { remarks.contains { $0.code == code } }

  var isWithoutInput: Bool { lines == 0 && status == .verified }

  /// True if `points` is only the score so far.
  package var isInProgress: Bool { has(.inProgress) }

  /// True if the replay was cut off, and nothing else rules the work out.
  package var isUngraded: Bool { status == .unverified && has(.notGraded) }

  /// The points to report; nil if the replay was cut off.
  var replayedPoints: Points? { has(.notGraded) ? nil : points }

  /// True if the score is verified and was not earned with `--solve`.
  package var isCredited: Bool { status == .verified && !has(.solve) }

  /// `points.percent`, if the work is credited, final, the submitter's own and not self-assessed.
  package var credit: Int? {
    let isSelfAssessed: Bool = items.contains { $0.kind == "interview" }
    guard isCredited, !isInProgress, !isSelfAssessed, !has(.unknownSubmitter), !has(.notOnRoster)
    else {
      return nil
    }
    // The score of the wrong attempt, or of only some tasks, must not pass for a grade.
    return summary?.state == .held && (has(.betterAttempt) || has(.notChecked))
      ? nil : points.percent
  }

  /// True if the learner or the teacher can still add points.
  var isUndecided: Bool { isInProgress || has(.notChecked) }

  /// Nil when there is nothing to pass, as in a sandbox, or while the work can still pass.
  package var hasPassed: Bool? {
    if isUngraded { return nil }
    let isPassed: Bool = isCompleted && mark.isReached(by: points.score, of: points.maximum)
    guard isCredited, lines > 0 || isInProgress else { return false }
    guard items.contains(where: { $0.kind != "self-assessment" }) else { return nil }
    return isUndecided && !isPassed ? nil : isPassed
  }

  package var exitStatus: Int32 {
    switch status {
    case .verified: hasPassed ?? !isUndecided ? 0 : 1
    case .wrongAssignment, .missing: 1
    case .unreadable: 2
    case .unverified: problemExitCode ?? 4
    case .modified: 4
    }
  }
}
