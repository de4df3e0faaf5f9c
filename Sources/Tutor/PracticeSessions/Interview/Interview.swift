import Console
import LessonContent
import Lessons
import Messages
import Scoring

/// An interviewer's questions: the learner answers in their own words, answers follow-ups, and
/// compares the answer with the key points.
package struct Interview: StagedSession {
  enum Phase: Hashable, Sendable {
    /// The question is asked.
    case asking
    /// The answer stands there, its points are to be ticked.
    case ticking
    /// A multiple-choice follow-up is asked.
    case choosing
    /// The follow-ups are explained, and the sample answer comes next.
    case reviewing
    /// The open-ended follow-up is asked.
    case following
    /// Everything is said; the cluster may be looked at.
    case over
    case complete
  }

  /// A question's self-assessment, and the answers to its follow-ups.
  struct Result: Hashable, Sendable {
    let id: String
    /// The points that the learner ticked, counted from 1; nil when the question is unscored.
    var covered: [Int]?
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
  /// True if the follow-ups come before anything that could give them away. Piped input and older
  /// transcripts answer them after the key points.
  let asksFollowUpsFirst: Bool
  var phase = Phase.asking
  /// The current answer. It is kept only for `Marking.keywords`.
  var typed: String = ""
  /// What the learner last answered, to repeat beside the key points.
  var ownAnswer: String = ""
  /// The points, counted from 1, that the keyword match found in it.
  var proposed: [Int] = []

  package init(
    _ questions: [InterviewQuestion], _ claims: Claims?, course: Course? = nil,
    marking: Marking = .manual, seed: UInt64, on stage: PracticeContext
  ) {
    self.questions = questions
    followUps = questions.map { marking == .followUps ? $0.followUps(seed: seed) : [] }
    self.claims = claims?.claims ?? []
    self.course = course
    self.marking = marking
    asksFollowUpsFirst =
      marking == .followUps && stage.isPaced && stage.isInteractive
      && stage.rules.asksFollowUpsFirst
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
  /// The question that is being talked about.
  package var question: InterviewQuestion {
    questions[
      max(0, min(awaitsResult ? results.count : results.count - 1, questions.count - 1))]
  }

  package var prompt: String {
    let number = min(awaitsResult ? results.count + 1 : results.count, questions.count)
    let place = Text("interview", "面试")[language] + " \(number)/\(questions.count)"
    if let shell = stage.console.promptElsewhere { return place + " " + shell }
    let words =
      switch phase {
      case .asking, .following: Text(" you: ", " 你：")
      case .ticking: Text(" covered: ", " 说到了：")
      case .choosing: Text(" answer? ", " 答案？ ")
      case .reviewing, .over, .complete: Text(" > ", " > ")
      }
    return place + words[language]
  }

  package func isWhole(_ line: String) -> Bool {
    guard phase == .over else { return marking == .manual || !line.hasSuffix("\\") }
    return controlWord(in: line) != nil || stage.console.isWhole(line)
  }

  // MARK: Lines

  package mutating func submit(_ line: String) {
    let line = line.trimmed
    if let letter = answer(in: line)?.first { return choose(letter) }
    if stage.follows(line) || stage.isBusy { return stage.begin(line) }
    if let (word, argument) = controlWord(in: line) { return perform(word, argument) }
    switch phase {
    case .asking: answer(line)
    case .ticking: mark(line)
    case .choosing: askAgain(after: line)
    case .reviewing: showSampleAnswer()
    case .following: answerNext()
    case .over: if line.isEmpty { goOn() } else { stage.begin(line) }
    case .complete: return
    }
  }
}
