import Messages

/// A finding about a submission that the teacher should know, with its evidence.
package struct GradeFlag: Hashable, Sendable {
  /// The raw values appear in reports and in the `accept` field of decisions.
  /// `docs/reference/grading.md` explains each one.
  package enum Code: String, CaseIterable, Sendable {
    case modified, unverified, solve, late, clock, duplicate, missing, unfinished, truncated
    case wrongSetup = "wrong-setup"
    case wrongSeed = "wrong-seed"
    case wrongLearner = "wrong-learner"
    case referenceSolutions = "reference-solutions"
    case viewedSolution = "viewed-solution"
    case importedQuestions = "imported-questions"
    case earlierSteps = "earlier-steps"
    case assignmentNotChecked = "assignment-not-checked"
    case notOnRoster = "not-on-roster"
    case unknownSubmitter = "unknown-submitter"
    case submitterNotChecked = "submitter-not-checked"
    case fast, similar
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
    case unknownStatus = "unknown-status"
    /// A learning platform and the transcript disagree on how late the work is.
    case datesDiffer = "dates-differ"
    /// The assignment gives everyone full points for an item.
    case fullCredit = "full-credit"

    /// True if the flag holds the grade: the gradebook stays blank until the teacher decides.
    package var needsDecision: Bool {
      switch self {
      case .missing, .unfinished, .truncated, .viewedSolution, .assignmentNotChecked, .attempt,
        .decision, .fullCredit:
        false
      default: true
      }
    }

    /// True if a decision can accept the flag. That requires a flag that holds the grade without
    /// invalidating the score.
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
