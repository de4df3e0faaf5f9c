import Answers
import LessonContent
import Lessons
import Scoring
import Tree

/// The results, for grades, the review history and `--json`.
extension Interview {
  /// With follow-ups, each earns a point, and the self-assessment is listed without points.
  package var items: [ScoredItem] { questions.indices.flatMap(items(at:)) }

  func items(at questionIndex: Int) -> [ScoredItem] {
    marking == .followUps
      ? [selfAssessment(at: questionIndex)] + followUpItems(at: questionIndex)
      : [scoredAnswer(at: questionIndex)]
  }

  /// The scores for the review history, in thousandths. New ones are only ever appended.
  package var reviewScores: [(id: String, score: Int)] {
    results.indices.flatMap { questionIndex -> [(id: String, score: Int)] in
      let result: Result = results[questionIndex]
      let marked: [ScoredItem] = followUpItems(at: questionIndex).filter { $0.outcome != .open }
      let assessed: [(id: String, score: Int)] = result.isScored ? [(result.id, result.score)] : []
      let earned: [(id: String, score: Int)] = marked.map { ($0.id, $0.score) }
      let scores: [(id: String, score: Int)] =
        asksFollowUpsFirst ? earned + assessed : assessed + earned
      return scores.map { (InterviewQuestion.reviewPrefix + $0.id, $0.score) }
    }
  }

  /// The key points that the learner claims, of all those in the questions so far.
  var coverage: (covered: Int, count: Int) {
    (results.reduce(0) { $0 + ($1.covered?.count ?? 0) }, results.reduce(0) { $0 + $1.count })
  }

  func followUpItems(at questionIndex: Int) -> [ScoredItem] {
    let replies: [String?] = questionIndex < results.count ? results[questionIndex].replies : []
    return followUps[questionIndex].enumerated().map { index, followUp in
      var item = ScoredItem(
        id: questions[questionIndex].followUpID(at: index), kind: "follow-up", maximum: 1_000)
      guard index < replies.count else { return item }
      item.answer = replies[index]
      item.truth = followUp.rightLetter
      item.attempts = item.answer == nil ? 0 : 1
      item.score = item.answer == item.truth ? 1_000 : 0
      item.outcome =
        if item.answer == nil { .skipped } else if item.score > 0 { .passed } else { .failed }
      return item
    }
  }

  /// The item's answer lists the points that the learner claims, and its truth lists all of them.
  private func selfAssessment(at questionIndex: Int) -> ScoredItem {
    var item = ScoredItem(id: questions[questionIndex].id, kind: "self-assessment", maximum: 0)
    guard questionIndex < results.count, let covered = results[questionIndex].covered else {
      return item
    }
    let count: Int = results[questionIndex].count
    item.attempts = 1
    item.outcome = covered.count == count ? .passed : .failed
    item.answer = covered.isEmpty ? "none" : covered.map(String.init).joined(separator: " ")
    item.truth = (0..<count).map { String($0 + 1) }.joined(separator: " ")
    return item
  }

  private func scoredAnswer(at questionIndex: Int) -> ScoredItem {
    var item = ScoredItem(id: questions[questionIndex].id, kind: "interview", maximum: 1_000)
    guard questionIndex < results.count else { return item }
    item.attempts = 1
    item.score = results[questionIndex].score
    item.outcome = item.score == 1_000 ? .passed : .failed
    return item
  }

  /// For `--json`: the prompt that the next input answers, or the totals at the end.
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
