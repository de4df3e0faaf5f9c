import Console
import Resources

/// An interviewer's questions: the learner answers in their own words, then compares.
package struct Interview: StagedSession {
  enum Phase: Hashable, Sendable {
    /// The question is asked.
    case asking
    /// The answer stands there, its points are to be ticked.
    case ticking
    /// The follow-up question is asked.
    case following
    /// Everything is said; the cluster may be looked at.
    case over
    case complete
  }

  /// The number of a question's points that the learner ticked.
  package struct Result: Hashable, Sendable {
    package let id: String
    /// nil when the learner left the question unscored.
    package let ticked: Int?
    package let count: Int
    /// In thousandths.
    package var score: Int { (ticked ?? 0) * 1_000 / max(1, count) }
    package var isScored: Bool { ticked != nil }
  }

  package let questions: [InterviewQuestion]
  let claims: [Claims.Claim]
  package var stage: Stage
  package internal(set) var results: [Result] = []
  let seed: UInt64
  let course: Course?
  let marking: Marking
  var phase = Phase.asking
  /// What the learner typed in answer to the current question.
  var typed: String = ""
  /// The points, counted from 1, that the keyword match found in it.
  var proposed: [Int] = []

  package init(
    _ questions: [InterviewQuestion], _ claims: Claims?, course: Course? = nil,
    marking: Marking = .manual, seed: UInt64, on stage: Stage
  ) {
    self.questions = questions
    self.claims = claims?.claims ?? []
    self.course = course
    self.marking = marking
    self.seed = seed
    self.stage = stage
    if questions.isEmpty { phase = .complete } else { ask() }
  }

  package var mode: SessionMode { .interview }
  package var itemIndex: Int { questions.firstIndex { $0.id == question.id } ?? 0 }
  package var isOver: Bool { phase == .complete }
  package var isComplete: Bool { phase == .complete }
  package var isFinished: Bool { isComplete || results.count == questions.count }
  package mutating func welcomeBack() { ask() }
  package var items: [ScoredItem] {
    questions.enumerated().map { place, question in
      var item = ScoredItem(id: question.id, kind: "interview", maximum: 1_000)
      guard place < results.count else { return item }
      guard results[place].isScored else {
        return ScoredItem(id: question.id, kind: "interview", outcome: .skipped, maximum: 0)
      }
      item.attempts = 1
      item.score = results[place].score
      item.outcome = item.score == 1_000 ? .passed : .failed
      return item
    }
  }
  package var score: Int { results.reduce(0) { $0 + $1.score } }
  /// The question that is being talked about.
  package var question: InterviewQuestion {
    questions[
      max(0, min(phase.isBeforeTicks ? results.count : results.count - 1, questions.count - 1))]
  }

  package var prompt: String {
    let number = min(phase.isBeforeTicks ? results.count + 1 : results.count, questions.count)
    let place = Text("interview", "面试")[language] + " \(number)/\(questions.count)"
    if let shell = stage.console.promptElsewhere { return place + " " + shell }
    let words =
      switch phase {
      case .asking, .following: Text(" you: ", " 你：")
      case .ticking: Text(" covered: ", " 说到了：")
      case .over, .complete: Text(" > ", " > ")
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
    if stage.follows(line) || stage.isBusy { return stage.begin(line) }
    if let (word, argument) = controlWord(in: line) { return perform(word, argument) }
    switch phase {
    case .asking: answer(line)
    case .ticking: mark(line)
    case .following: answerNext()
    case .over: if line.isEmpty { goOn() } else { stage.begin(line) }
    case .complete: return
    }
  }
}

extension Interview.Phase {
  fileprivate var isBeforeTicks: Bool { self == .asking || self == .ticking }
}
