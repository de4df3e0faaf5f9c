import LessonContent
import Lessons
import Messages
import Scoring

extension Interview {
  /// An answer is weak below this score, in thousandths.
  private static let weakBelow: Int = 700

  /// Gives the score, and names the weak questions with the lessons that teach them.
  mutating func finish() {
    phase = .complete
    stage.blank()
    let start: Int = stage.pieces.count
    if marking == .followUps { reportSeparately() } else { reportSelfAssessment() }
    let weak: [Int] = results.indices.filter { place in
      results[place].isScored && results[place].score < Self.weakBelow
        || followUpItems(at: place).contains { $0.outcome != .passed }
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
    stage.pieces.mark(from: start, as: .scorecard(.interview, card))
  }

  private static func note(covering points: (covered: Int, count: Int)) -> Text {
    Text(
      "Self-assessment: \(points.covered) of \(points.count) key points",
      "自评：说到了 \(points.covered)/\(points.count) 个要点")
  }

  /// A question with its key points and missed follow-ups.
  private func row(at place: Int, isWeak: Bool) -> Scorecard {
    let question: InterviewQuestion = questions[place]
    let result: Result = results[place]
    let marked: [ScoredItem] =
      marking == .followUps ? followUpItems(at: place) : [items[place]]
    var details: PracticeContext = stage
    details.pieces = []
    for (index, point) in question.points.enumerated() {
      details.item(result.covered?.contains(index + 1) == true ? "[x] " : "[ ] ", point.text)
    }
    for (followUp, item) in zip(followUps[place], marked) where item.outcome != .passed {
      details.item("? ", followUp.ask, .question)
      details.item("[x] ", followUp.right, .right)
      details.show(followUp.explanation)
    }
    let row = Scorecard(
      id: question.id, title: stage.parts(of: question.ask),
      score: marked.reduce(0) { $0 + $1.score }, maximum: marked.reduce(0) { $0 + $1.maximum },
      hasPassed: !result.isScored || isWeak ? false : followUps[place].isEmpty ? nil : true,
      note: Self.note(covering: (result.covered?.count ?? 0, result.count))[language],
      details: details.pieces)
    return stage.linking(row, to: missedLinks(at: place), in: course)
  }

  /// The links of the missed follow-ups, and the question's own if the answer was weak or missing.
  private func missedLinks(at place: Int) -> [StudyLink] {
    let own: StudyLink? = questions[place].link
    var links: [StudyLink] = zip(followUps[place], followUpItems(at: place))
      .filter { $0.1.outcome != .passed }.compactMap { $0.0.link ?? own }
    let enough: Int = marking == .followUps ? Self.weakBelow : 1_000
    if let own, results[place].score < enough { links.append(own) }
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

  private mutating func list(_ places: [Int], under heading: Text) {
    guard !places.isEmpty else { return }
    stage.blank()
    stage.say(.text, heading)
    for place in places {
      let question: InterviewQuestion = questions[place]
      let result: Result = results[place]
      let covered: String = result.covered.map { "\($0.count)/\(result.count)" } ?? "-"
      let mark: String = marking == .followUps ? "  " : "  " + covered.padded(to: 5)
      stage.item(mark, question.ask)
      let margin: String = marking == .followUps ? "    " : "       "
      let marked: [ScoredItem] = followUpItems(at: place)
      if !marked.isEmpty {
        let right: String = "\(marked.count { $0.outcome == .passed })/\(marked.count)"
        note(
          Text("Follow-ups \(right), self-assessment \(covered)", "追问 \(right)，自评 \(covered)"),
          after: margin)
      }
      stage.recommend(missedLinks(at: place), in: course, indent: margin.count)
    }
  }

  private mutating func note(_ text: Text, after margin: String) {
    let values = stage.values
    stage.page { $0.item(margin, [.text(text[$0.language])], values, .note) }
  }
}
