import Answers
import LessonContent
import Lessons
import Scoring
import Tree

/// The results, for grades, the review history and `--json`.
extension Interview {
  /// With follow-ups, each earns a point, and the self-assessment is listed without points.
  package var items: [ScoredItem] { questions.indices.flatMap(items(at:)) }

  func items(at place: Int) -> [ScoredItem] {
    marking == .followUps
      ? [selfAssessment(at: place)] + followUpItems(at: place) : [scoredAnswer(at: place)]
  }

  /// The scores for the review history, in thousandths. New ones are only ever appended.
  package var reviewScores: [(id: String, score: Int)] {
    results.indices.flatMap { place -> [(id: String, score: Int)] in
      let result: Result = results[place]
      let marked: [ScoredItem] = followUpItems(at: place).filter { $0.outcome != .open }
      let own: [(id: String, score: Int)] = result.isScored ? [(result.id, result.score)] : []
      let earned: [(id: String, score: Int)] = marked.map { ($0.id, $0.score) }
      let scores: [(id: String, score: Int)] = asksFollowUpsFirst ? earned + own : own + earned
      return scores.map { (InterviewQuestion.reviewPrefix + $0.id, $0.score) }
    }
  }

  /// The key points that the learner claims, of all those in the questions so far.
  var coverage: (covered: Int, count: Int) {
    (results.reduce(0) { $0 + ($1.covered?.count ?? 0) }, results.reduce(0) { $0 + $1.count })
  }

  func followUpItems(at place: Int) -> [ScoredItem] {
    let replies: [String?] = place < results.count ? results[place].replies : []
    return followUps[place].enumerated().map { index, followUp in
      var item = ScoredItem(
        id: questions[place].followUpID(at: index), kind: "follow-up", maximum: 1_000)
      guard index < replies.count else { return item }
      item.answer = replies[index]
      item.truth = followUp.rightLetter
      item.attempts = item.answer == nil ? 0 : 1
      item.score = item.answer == item.truth ? 1_000 : 0
      item.outcome = item.answer == nil ? .skipped : item.score > 0 ? .passed : .failed
      return item
    }
  }

  /// The item's answer lists the points that the learner claims, and its truth lists all of them.
  private func selfAssessment(at place: Int) -> ScoredItem {
    var item = ScoredItem(id: questions[place].id, kind: "self-assessment", maximum: 0)
    guard place < results.count, let covered = results[place].covered else { return item }
    let count: Int = results[place].count
    item.attempts = 1
    item.outcome = covered.count == count ? .passed : .failed
    item.answer = covered.isEmpty ? "none" : covered.map(String.init).joined(separator: " ")
    item.truth = (0..<count).map { String($0 + 1) }.joined(separator: " ")
    return item
  }

  private func scoredAnswer(at place: Int) -> ScoredItem {
    var item = ScoredItem(id: questions[place].id, kind: "interview", maximum: 1_000)
    guard place < results.count else { return item }
    guard results[place].isScored else {
      return ScoredItem(id: item.id, kind: item.kind, outcome: .skipped, maximum: 0)
    }
    item.attempts = 1
    item.score = results[place].score
    item.outcome = item.score == 1_000 ? .passed : .failed
    return item
  }

  /// What the next input answers, or the totals at the end.
  package var tree: Value {
    func text(_ prose: Prose) -> Value { .string(prose.markdown(in: language)) }
    if let (followUp, index) = openFollowUp {
      let choices: [Value] = followUp.choices.enumerated().map {
        ["letter": .string(AnswerReader.letter(at: $0.offset)), "text": text($0.element)]
      }
      let id: Value = .string(question.followUpID(at: index))
      return ["followUp": ["id": id, "ask": text(followUp.ask), "choices": .array(choices)]]
    }
    if isComplete {
      let marked: [ScoredItem] = questions.indices.flatMap(followUpItems)
      return [
        "score": .int(Int64(marked.count { $0.outcome == .passed })),
        "maximum": .int(Int64(marked.count)),
        "selfAssessment": [
          "covered": .int(Int64(coverage.covered)), "points": .int(Int64(coverage.count)),
        ],
      ]
    }
    let id: Value = .string(question.id)
    guard phase == .ticking else { return ["question": ["id": id, "ask": text(question.ask)]] }
    let points: Value = .array(question.points.map { text($0.text) })
    return ["keyPoints": ["id": id, "answer": text(question.answer), "points": points]]
  }
}
