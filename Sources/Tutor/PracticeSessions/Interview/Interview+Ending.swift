import LessonContent
import Lessons
import Messages
import Scoring

/// The report at the end of a mock interview, as text and as a `Scorecard` for a web page.
///
/// After each question, the learner ticks the key points that they covered (the self-assessment).
/// With `marking == .followUps`, only the multiple-choice follow-ups earn points; otherwise the
/// self-assessment does. `stage` collects the output.
extension Interview {
  /// An answer is weak below this score, in thousandths.
  private static let weakThreshold: Int = 700

  /// Ends the interview. Prints the score, and the weak questions with the lessons that teach them.
  mutating func finish() {
    phase = .complete
    stage.blank()
    let start: Int = stage.output.count
    if marking == .followUps { reportSeparately() } else { reportSelfAssessment() }
    let weak: [Int] = results.indices.filter { questionIndex in
      results[questionIndex].isScored && results[questionIndex].score < Self.weakThreshold
        || followUpItems(at: questionIndex).contains { $0.outcome != .passed }
    }
    if results.contains(where: \.isScored), weak.isEmpty {
      stage.say(
        .note,
        Text(
          "kubestep can't judge the answers that you gave in your own words. Compare them with the samples.",
          "kubestep 无法评判你用自己的话给出的回答，请对照参考答案检查。"))
    }
    list(weak, under: Text("Weak questions to practice again:", "需要再练的薄弱题目："))
    list(results.indices.filter { !results[$0].isScored }, under: Text("Not scored:", "未计分的题目："))
    guard !stage.isHeadless else { return }
    let rows: [Scorecard] = results.indices.map { row(at: $0, isWeak: weak.contains($0)) }
    let card = Scorecard(
      score: items.reduce(0) { $0 + $1.score }, maximum: items.reduce(0) { $0 + $1.maximum },
      note: Self.note(covering: coverage)[language], rows: rows)
    stage.output.mark(from: start, as: .scorecard(.interview, card))
  }

  private static func note(covering points: (covered: Int, count: Int)) -> Text {
    Text(
      "Self-assessment: \(points.covered) of \(points.count) key points",
      "自评：说到了 \(points.covered)/\(points.count) 个要点")
  }

  /// Returns a question's scorecard row, with its key points and missed follow-ups.
  private func row(at questionIndex: Int, isWeak: Bool) -> Scorecard {
    let question: InterviewQuestion = questions[questionIndex]
    let result: Result = results[questionIndex]
    let marked: [ScoredItem] =
      marking == .followUps ? followUpItems(at: questionIndex) : [items[questionIndex]]
    var details: PracticeContext = stage
    details.output = []
    for (index, point) in question.points.enumerated() {
      details.item(result.covered?.contains(index + 1) == true ? "[x] " : "[ ] ", point.text)
    }
    for (followUp, item) in zip(followUps[questionIndex], marked) where item.outcome != .passed {
      details.item("? ", followUp.ask, .question)
      details.item("[x] ", followUp.right, .right)
      details.show(followUp.explanation)
    }
    // Without follow-ups, only the learner's own assessment says that the answer was good.
    let hasPassed: Bool? =
      if !result.isScored || isWeak {
        false
      } else if followUps[questionIndex].isEmpty {
        nil
      } else {
        true
      }
    let row = Scorecard(
      id: question.id, title: stage.parts(of: question.ask),
      score: marked.reduce(0) { $0 + $1.score }, maximum: marked.reduce(0) { $0 + $1.maximum },
      hasPassed: hasPassed,
      note: Self.note(covering: (result.covered?.count ?? 0, result.count))[language],
      details: details.output)
    return stage.linking(row, to: missedLinks(at: questionIndex), in: course)
  }

  /// The links of the missed follow-ups, and the question's own if the answer was weak or missing.
  private func missedLinks(at questionIndex: Int) -> [StudyLink] {
    let questionLink: StudyLink? = questions[questionIndex].link
    var links: [StudyLink] = zip(followUps[questionIndex], followUpItems(at: questionIndex))
      .filter { $0.1.outcome != .passed }.compactMap { $0.0.link ?? questionLink }
    let threshold: Int = marking == .followUps ? Self.weakThreshold : 1_000
    if let questionLink, results[questionIndex].score < threshold { links.append(questionLink) }
    return links
  }

  private mutating func reportSelfAssessment() {
    let scored = results.filter(\.isScored).count
    let total = points(results.reduce(0) { $0 + $1.score })
    stage.say(
      .emphasis,
      scored == 0
        ? Text("Finished. No question was scored.", "面试结束，没有计分的题目。")
        : Text("Finished: \(total) of \(scored).", "面试结束：\(total)/\(scored)。"))
    guard marking == .selfAssessed, questions.contains(where: { !$0.followUps.isEmpty }) else {
      return
    }
    stage.say(
      .note,
      Text(
        "This is your own assessment. Add --follow-ups for questions that are marked.",
        "这是你的自评结果。加上 --follow-ups 可以回答自动评分的追问。"))
  }

  /// Prints the score of the follow-ups, and then the unscored self-assessment.
  private mutating func reportSeparately() {
    let marked: [ScoredItem] = questions.indices.flatMap(followUpItems)
    let right: Int = marked.count { $0.outcome == .passed }
    let open: Int = marked.count { $0.attempts == 0 }
    let rest: Text = open == 0 ? Text("", "") : Text(", \(open) not answered", "，\(open) 题未作答")
    stage.say(
      .emphasis,
      marked.isEmpty
        ? Text("Finished. These questions have no marked follow-ups.", "面试结束。这些题目没有计分的追问。")
        : Text(
          "Finished. Marked follow-ups: \(right) of \(marked.count) correct\(rest.english).",
          "面试结束。追问得分：\(right)/\(marked.count)\(rest.chinese)。"))
    guard !results.isEmpty else { return }
    let (covered, count): (Int, Int) = coverage
    stage.say(
      .text,
      Text(
        "Self-assessment (not scored): \(covered) of \(count) key points.",
        "自评（不计分）：说到了 \(covered)/\(count) 个要点。"))
  }

  private mutating func list(_ questionIndexes: [Int], under heading: Text) {
    guard !questionIndexes.isEmpty else { return }
    stage.blank()
    stage.say(.text, heading)
    for questionIndex in questionIndexes {
      let question: InterviewQuestion = questions[questionIndex]
      let result: Result = results[questionIndex]
      let covered: String = result.covered.map { "\($0.count)/\(result.count)" } ?? "-"
      let mark: String = marking == .followUps ? "  " : "  " + covered.padded(to: 5)
      stage.item(mark, question.ask)
      let margin: String = marking == .followUps ? "    " : "       "
      let marked: [ScoredItem] = followUpItems(at: questionIndex)
      if !marked.isEmpty {
        let right: String = "\(marked.count { $0.outcome == .passed })/\(marked.count)"
        note(
          Text("Follow-ups \(right), self-assessment \(covered)", "追问 \(right)，自评 \(covered)"),
          after: margin)
      }
      stage.recommend(missedLinks(at: questionIndex), in: course, indent: margin.count)
    }
  }

  private mutating func note(_ text: Text, after margin: String) {
    let values = stage.values
    stage.page { $0.item(margin, [.text(text[$0.language])], values, .note) }
  }
}
