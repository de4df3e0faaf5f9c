import Console
import LessonContent
import Lessons
import Messages
import Scoring

/// A mock interview. For each question, the learner answers in their own words, answers
/// multiple-choice follow-ups, and compares the answer with the key points.
///
/// The extensions handle commands and the flow of questions (`+Talk`), self-assessment
/// (`+Marking`), follow-ups (`+FollowUps`), scores (`+Scores`), the final report (`+Ending`) and
/// the prompt (`+Prompt`).
package struct Interview: StagedSession {
  enum Phase: Hashable, Sendable {
    /// Waiting for the learner's answer to the question.
    case asking
    /// The sample answer is shown, and the learner selects the key points that they covered.
    case ticking
    /// A multiple-choice follow-up is asked.
    case choosing
    /// The follow-ups are explained, and the sample answer comes next.
    case reviewing
    /// The open-ended follow-up is asked.
    case following
    /// The question is finished, and the learner may run commands on its cluster.
    case over
    /// The whole interview is finished.
    case complete
  }

  /// A question's self-assessment, and the answers to its follow-ups.
  struct Result: Hashable, Sendable {
    let id: String
    /// The key points that the learner covered, counted from 1; nil if the question is unscored.
    var covered: [Int]?
    /// The number of key points.
    let count: Int
    /// The letter chosen for each follow-up so far; nil for a skipped one.
    var replies: [String?] = []
    /// The share of the points that are covered, in thousandths.
    var score: Int { (covered?.count ?? 0) * 1_000 / max(1, count) }
    var isScored: Bool { covered != nil }
  }

  package let questions: [InterviewQuestion]
  /// The follow-ups that this session asks, for each question.
  let followUps: [[FollowUp]]
  let claims: [Claims.Claim]
  package var stage: PracticeContext
  var results: [Result] = []
  let seed: UInt64
  package let course: Course?
  let marking: Marking
  /// True if the follow-ups come before anything that could give them away. Piped input answers
  /// them after the key points.
  let asksFollowUpsFirst: Bool
  var phase = Phase.asking
  /// What the learner last answered, to repeat beside the key points.
  var ownAnswer: String = ""

  package init(
    _ questions: [InterviewQuestion], _ claims: Claims?, course: Course? = nil,
    marking: Marking = .selfAssessed, seed: UInt64, on stage: PracticeContext
  ) {
    self.questions = questions
    followUps = questions.map { marking == .followUps ? $0.followUps(seed: seed) : [] }
    self.claims = claims?.claims ?? []
    self.course = course
    self.marking = marking
    asksFollowUpsFirst =
      marking == .followUps && stage.isPaced && stage.isInteractive
    self.seed = seed
    self.stage = stage
    if questions.isEmpty { phase = .complete } else { ask() }
  }

  package var mode: SessionMode { .interview }
  package var itemIndex: Int { questions.firstIndex { $0.id == question.id } ?? 0 }
  package var isOver: Bool { phase == .complete }
  package var isComplete: Bool { phase == .complete }
  package var isFinished: Bool {
    isComplete || results.count == questions.count && phase != .choosing
  }
  package mutating func welcomeBack() { ask() }
  /// True while the current question has no entry in `results`.
  var awaitsResult: Bool { phase == .asking || phase == .ticking && !asksFollowUpsFirst }
  /// The current question.
  package var question: InterviewQuestion {
    questions[
      max(0, min(awaitsResult ? results.count : results.count - 1, questions.count - 1))]
  }

  package var prompt: String {
    let number = min(awaitsResult ? results.count + 1 : results.count, questions.count)
    let prefix = Text("interview", "面试")[language] + " \(number)/\(questions.count)"
    if let shell = stage.console.promptElsewhere { return prefix + " " + shell }
    let words =
      switch phase {
      case .asking, .following: Text(" you: ", " 你：")
      case .ticking: Text(" covered: ", " 说到了：")
      case .choosing: Text(" answer? ", " 答案？ ")
      case .reviewing, .over, .complete: Text(" > ", " > ")
      }
    return prefix + words[language]
  }

  package func isWhole(_ line: String) -> Bool {
    guard phase == .over else { return !line.hasSuffix("\\") }
    return controlWord(in: line) != nil || stage.console.isWhole(line)
  }

  // MARK: Lines

  package mutating func submit(answer: SessionInput.Answer) {
    if let letter = answer.words.first { choose(letter) }
  }

  package mutating func submit(_ line: String) {
    let line = line.trimmed
    if let letter = answer(in: line)?.first { return choose(letter) }
    if stage.advancesTrace(line) || stage.isBusy { return stage.begin(line) }
    if let (word, argument) = controlWord(in: line) { return perform(word, argument) }
    switch phase {
    case .asking: answer(line)
    case .ticking: mark(line)
    case .choosing: askAgain(after: line)
    case .reviewing: showSampleAnswer()
    case .following: answerOpenFollowUp()
    case .over: if line.isEmpty { nextQuestion() } else { stage.begin(line) }
    case .complete: return
    }
  }
}
