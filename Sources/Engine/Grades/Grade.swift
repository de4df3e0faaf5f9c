import Messages
import Scoring
import TranscriptFormat

/// The result of grading one transcript, and one row of a grade report. It round-trips through
/// JSON, because worker processes compute it. `GradeRecord` combines a student's results into their
/// grade.
package struct Grade: Hashable, Codable, Sendable {
  /// How far the score can be trusted. Later cases take precedence.
  package enum Status: String, CaseIterable, Codable, Sendable {
    /// The file is intact, and either its inputs earn the recorded score or a class server wrote it.
    case verified
    /// The file is intact, but this engine and course cannot confirm its score.
    case unverified
    case wrongAssignment = "wrong-assignment"
    case modified
    case unreadable
    case missing
  }

  /// Whether the replay's output matches the recording. It never affects the verdict.
  package enum Screen: String, Codable, Sendable {
    case same, different
    case notCompared = "not-compared"
  }

  /// Another student's run with unusually similar inputs. It is not a flag.
  package struct Resemblance: Hashable, Codable, Sendable {
    package let file: String
    package let learner: String
    /// The number of distinct inputs that both runs have.
    package let shared: Int
    /// The number of distinct inputs that either run has.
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
  /// The exit code to report if the problem is in the course rather than in the transcript.
  package var problemExitCode: Int32?
  package var flags: [GradeFlag] = []

  /// Nil if the file is unreadable.
  package var kind: SessionMode?
  /// The student ID that the transcript records.
  package var learner: String = ""
  /// The roster ID and name of the student who submitted the file.
  package var student: String = ""
  package var name: String = ""
  package var assignment: String = ""
  /// The assignment's title, in the report's language.
  package var title: String = ""
  package var lesson: String = ""
  package var lessonVersion: String = ""
  package var replayedVersion: String = ""
  /// The recording's `Provenance`: kubestep's version, its source digest and the content's digest.
  package var engine: String = ""
  package var build: String = ""
  package var content: String = ""
  package var seed: String = ""
  /// An exam's time limit.
  package var minutes: Int?
  /// The times of the start and of the last input that affected the result, in RFC 3339 format.
  package var started: String = ""
  package var finished: String = ""

  /// The number of inputs.
  package var lines: Int = 0
  package var questions: [QuestionRecord] = []
  /// The learner's uses of free help, other than hints and questions.
  package var help: [Moment] = []
  /// Milliseconds from the start to the last input.
  package var time: Int64 = 0
  /// The items as the replay scored them, or as a class server recorded them.
  package var items: [ScoredItem] = []
  /// The score that the transcript claims.
  package var recorded: Points?
  /// Set only if the dispute is all that keeps the score from being verified. Reports omit this.
  package var dispute: Dispute?
  /// The score at the student's deadline, if the work continued past it.
  package var atDeadline: Points?
  /// The grade that the teacher set instead, in thousandths of a percent.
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
  package var passMark: PassMark = .lesson
  /// Digests that copies of this work share.
  package var fingerprints = Fingerprints()
  /// The inputs as the search for near copies compares them. Reports omit this.
  package var inputs = InputProfile()

  package var history = AttemptHistory()
  /// The attempt's number on a class server.
  package var attemptNumber: Int = 1
  /// True if the teacher has changed the assignment's work, and the student has started the new
  /// work.
  package var isSuperseded: Bool = false
  /// True if `items` are as recorded, because there has been no replay yet.
  package var isPending: Bool = false
  /// The summary of the student's grade record. It is set only on the rows of a report.
  package var summary: GradeSummary?
  /// False if the attempt that determines the student's grade is in another row of the report.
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

  /// Adds a flag, and takes the status that it implies unless the current status is more serious.
  package mutating func add(_ remark: GradeFlag) {
    flags.append(remark)
    status = Status.allCases.last { $0 == status || $0 == remark.code.status } ?? status
  }

  package mutating func add(_ code: GradeFlag.Code, _ english: String, _ chinese: String) {
    add(GradeFlag(code, Text(english, chinese)))
  }

  /// Removes flags, and with them the status that they imply.
  mutating func removeFlags(_ codes: Set<GradeFlag.Code>) {
    let kept: [GradeFlag] = flags.filter { !codes.contains($0.code) }
    flags = []
    status = .verified
    for flag in kept { add(flag) }
  }

  package mutating func translate(to language: Language) {
    for index in flags.indices { flags[index].message = flags[index].text[language] }
  }

  /// Records that the replay could not start or finish.
  package mutating func fail(_ reason: String) {
    problem = reason
    let score: String = recorded?.text ?? "?"
    add(.unverified, "recorded \(score), not replayed", "记录得分 \(score)，未能重放")
  }

  /// Records that the replay exceeded a limit or crashed. That is not the student's fault, so the
  /// work gets no score instead of a zero.
  ///
  /// - Parameter retry: the flag that tells the teacher how to try again.
  package mutating func leaveUngraded(_ reason: String, retry: GradeFlag) {
    items = []
    atDeadline = nil
    fail(reason)
    add(retry)
  }

  package func has(_ code: GradeFlag.Code) -> Bool { flags.contains { $0.code == code } }

  var isWithoutInput: Bool { lines == 0 && status == .verified }

  /// True if `points` is only the score so far.
  package var isInProgress: Bool { has(.inProgress) }

  /// True if the replay was cut off, and no more serious status applies.
  package var isUngraded: Bool { status == .unverified && has(.notGraded) }

  /// The points to report; nil if the replay was cut off.
  var replayedPoints: Points? { has(.notGraded) ? nil : points }

  /// True if the score is verified and was not earned with `--solve`.
  package var isCredited: Bool { status == .verified && !has(.solve) }

  /// `points.percent` if the work is credited, finished, matched to a known student and not
  /// self-assessed; otherwise nil.
  package var credit: Int? {
    let isSelfAssessed: Bool = items.contains { $0.kind == "interview" }
    guard isCredited, !isInProgress, !isSelfAssessed, !has(.unknownSubmitter), !has(.notOnRoster)
    else {
      return nil
    }
    // A held score that comes from the wrong attempt, or from only some tasks, must not be mistaken
    // for a grade.
    let isMisleading: Bool = summary?.state == .held && (has(.betterAttempt) || has(.notChecked))
    return isMisleading ? nil : points.percent
  }

  /// True if the learner or the teacher can still add points.
  var isUndecided: Bool { isInProgress || has(.notChecked) }

  /// Nil when there is nothing to pass, as in a sandbox, or while the work can still pass.
  package var hasPassed: Bool? {
    if isUngraded { return nil }
    let isPassed: Bool = isCompleted && passMark.isReached(by: points.score, of: points.maximum)
    guard isCredited, lines > 0 || isInProgress else { return false }
    guard items.contains(where: { $0.kind != "self-assessment" }) else { return nil }
    return isUndecided && !isPassed ? nil : isPassed
  }

  /// Whether the student's grade reaches the pass mark; nil if they have no grade to pass with yet.
  var hasStudentPassed: Bool? {
    switch summary?.state {
    case .final: passMark.isReached(by: summary?.percent ?? 0, of: 100_000)
    case .missing: false
    case nil: hasPassed
    default: nil
    }
  }

  /// The student's ID and name, or else the file.
  package var studentLabel: String {
    let parts: [String] = [student.isEmpty ? learner : student, name].filter { !$0.isEmpty }
    return parts.isEmpty ? file : parts.joined(separator: " ")
  }

  /// The exit code of `kubestep grade` for this transcript.
  package var exitStatus: Int32 {
    switch status {
    case .verified: (hasPassed ?? !isUndecided) ? 0 : 1
    case .wrongAssignment, .missing: 1
    case .unreadable: 2
    case .unverified: problemExitCode ?? 4
    case .modified: 4
    }
  }
}
