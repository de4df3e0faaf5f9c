import Messages

/// A finding about a submission that the teacher should know, with its evidence.
package struct GradeFlag: Hashable, Codable, Sendable {
  /// The raw values appear in reports and in the `accept` field of decisions.
  /// `ReferencePage+GradeFlags.swift` explains each one, and generates the manual's table of them.
  package enum Code: String, CaseIterable, Codable, Sendable {
    case modified
    case unverified
    case solve
    case late
    case clock
    case duplicate
    case missing
    case unfinished
    case truncated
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
    case fast
    case similar
    case publishedInputs = "published-inputs"
    case attempt
    case betterAttempt = "better-attempt"
    case outdatedDecision = "outdated-decision"
    case inProgress = "in-progress"
    case notGraded = "not-graded"
    case notChecked = "not-checked"
    case early
    case decision
    case draft
    case unknownStatus = "unknown-status"
    case datesDiffer = "dates-differ"
    case fullCredit = "full-credit"
    case replayDiffers = "replay-differs"

    /// True if the grade is withheld (*held*) until the teacher decides. Other flags only inform.
    package var needsDecision: Bool {
      switch self {
      case .missing, .unfinished, .truncated, .viewedSolution, .assignmentNotChecked, .attempt,
        .decision, .fullCredit, .replayDiffers:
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
