import Messages

/// A finding about a submission that the teacher should know, with its evidence.
package struct GradeFlag: Hashable, Sendable {
  /// The raw values appear in reports and in the `accept` field of decisions.
  /// `docs/reference/grading.md` explains each one.
  package enum Code: String, CaseIterable, Sendable {
    /// The file was altered, or the same build replays it with another result.
    case modified
    /// The replay cannot confirm the recorded score.
    case unverified
    /// The work was made with `--solve`, which types the solutions.
    case solve
    case late
    /// The system clock went backward.
    case clock
    /// There are more attempts than allowed, or two students' files have the same inputs.
    case duplicate
    case missing, unfinished
    /// The transcript has no end record.
    case truncated
    /// The session's settings, such as its time limit, differ from the assignment's.
    case wrongSetup = "wrong-setup"
    case wrongSeed = "wrong-seed"
    case wrongLearner = "wrong-learner"
    /// An exam's inputs match those that `--solve` types.
    case referenceSolutions = "reference-solutions"
    case viewedSolution = "viewed-solution"
    /// The quiz came from a file, which the student may have written.
    case importedQuestions = "imported-questions"
    /// Some steps were done in a session that is not in the file.
    case earlierSteps = "earlier-steps"
    /// Assigned work was graded without `--assignment`.
    case assignmentNotChecked = "assignment-not-checked"
    /// The transcript's student ID matches no student on the roster, or several.
    case notOnRoster = "not-on-roster"
    /// The name in the file's path matches no student, or several.
    case unknownSubmitter = "unknown-submitter"
    /// The file's path names no submitter, and there is doubt about whose file it is.
    case submitterNotChecked = "submitter-not-checked"
    /// Inputs arrived faster than a person can type.
    case fast
    /// The inputs are a near copy of another student's.
    case similar
    /// The inputs are a near copy of the lesson's published sample transcript.
    case publishedInputs = "published-inputs"
    /// One of several attempts.
    case attempt
    /// Another attempt earns more than the one that counts.
    case betterAttempt = "better-attempt"
    /// The work or the deadline has changed since the teacher's decision, or two decisions conflict.
    case outdatedDecision = "outdated-decision"
    /// Work on a class server that the student can still continue.
    case inProgress = "in-progress"
    /// The replay exceeded a limit or crashed, so the work has no score.
    case notGraded = "not-graded"
    /// A task's check needed a feature that is not simulated.
    case notChecked = "not-checked"
    /// The work began before the assignment opened.
    case early
    /// The assignment has a decision about this learner.
    case decision
    /// The submission is only a draft, according to the student's row in a Moodle worksheet.
    case draft
    /// The submission status in the student's row of a Moodle worksheet is not recognized.
    case unknownStatus = "unknown-status"
    /// A learning platform and the transcript disagree on how late the work is.
    case datesDiffer = "dates-differ"
    /// The assignment gives everyone full points for an item.
    case fullCredit = "full-credit"

    /// True if the grade is withheld (*held*) until the teacher decides. Other flags only inform.
    package var needsDecision: Bool {
      switch self {
      case .missing, .unfinished, .truncated, .viewedSolution, .assignmentNotChecked, .attempt,
        .decision, .fullCredit:
        false
      default: true
      }
    }

    /// True if the teacher can waive the flag, so that the replayed score counts. The flag must
    /// withhold the grade without invalidating the score. A flag for work that was made with
    /// `--solve`, or whose student is unknown, cannot be waived either.
    package var isAcceptable: Bool {
      needsDecision && status == .verified
        && ![.solve, .notOnRoster, .unknownSubmitter].contains(self)
    }

    /// The best status that a submission with this flag can have.
    var status: Grade.Status {
      switch self {
      case .modified: .modified
      case .unverified, .notGraded: .unverified
      case .wrongSetup, .wrongSeed, .wrongLearner: .wrongAssignment
      case .missing: .missing
      default: .verified
      }
    }
  }

  package let code: Code
  package let text: Text
  /// `text` in the report's language; see `Grade.translate`.
  package internal(set) var message: String

  package init(_ code: Code, _ text: Text) {
    self.code = code
    self.text = text
    message = text.english
  }
}
