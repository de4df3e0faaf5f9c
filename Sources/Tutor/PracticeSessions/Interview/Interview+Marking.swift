import Answers
import Console
import LessonContent
import Lessons
import Messages
import Scoring
import Tree

/// The self-assessment: after answering in their own words, the learner sees a sample answer and
/// selects the key points that they covered.
extension Interview {
  /// How an answer is scored. A transcript's setup records it.
  package enum Marking: String, Sendable {
    /// Only the multiple-choice follow-ups earn points.
    case followUps = "follow-ups"
    /// For piped input: the self-assessment earns the points, and there are no follow-ups.
    case selfAssessed = "self"

    /// Releases before 0.6.0 recorded no marking or `keywords`, and had only the self-assessment.
    package init(setup: Value) {
      self = setup["marking"]?.string.flatMap(Marking.init) ?? .selfAssessed
    }
  }

  /// Handles the learner's free-form answer to the question.
  mutating func answer(_ line: String) {
    ownAnswer = line
    guard asksFollowUpsFirst else { return showSampleAnswer() }
    results.append(Result(id: question.id, covered: nil, count: question.points.count))
    askFollowUp()
  }

  /// Shows the sample answer and asks which points the learner's answer covered.
  mutating func showSampleAnswer() {
    phase = .ticking
    if asksFollowUpsFirst, !question.followUps.isEmpty {
      stage.show(question.ask)
      stage.blank()
    }
    stage.say(.emphasis, Text("A 30-second answer:", "半分钟的回答："))
    stage.show(question.answer)
    stage.blank()
    if !ownAnswer.isEmpty, sessionSettings.isTerminal {
      stage.say(.quote, Text("Your answer: " + ownAnswer, "你的回答：" + ownAnswer))
      stage.blank()
    }
    ownAnswer = ""
    listPoints()
  }

  mutating func listPoints() {
    let heading = Text("Which of these points did you cover?", "你说到了哪几点？")
    let start: Int = stage.output.count
    stage.say(.question, heading)
    for (index, point) in question.points.enumerated() {
      stage.item("  \(index + 1)  ", point.text, .text)
    }
    explainMarking()
    let rows: [Scorecard] = question.points.map {
      Scorecard(title: stage.parts(of: $0.text), score: 0, maximum: 1)
    }
    let card = Scorecard(
      id: prompt, title: [.text(heading[language])], score: 0, maximum: rows.count,
      rows: rows)
    stage.output.mark(from: start, as: .scorecard(.keyPoints, card))
  }

  private mutating func explainMarking() {
    stage.say(
      .note,
      Text(
        "(Type their numbers, such as 1 3, or all. Press Enter for none.)",
        "（写出编号，例如 1 3；全部写 all，没有则按回车。）"))
  }

  /// Handles a line at the self-assessment prompt, which lists the key points that the learner covered.
  mutating func mark(_ line: String) {
    if line.isEmpty { return record([]) }
    guard let points = AnswerReader.points(in: line, count: question.points.count) else {
      return explainMarking()
    }
    record(points)
  }

  /// Scores the question, and asks the follow-up.
  private mutating func record(_ points: [Int]) {
    let count = question.points.count
    if asksFollowUpsFirst {
      results[results.count - 1].covered = points
    } else {
      results.append(Result(id: question.id, covered: points, count: count))
    }
    let isPartial = !points.isEmpty && points.count < count
    let which = isPartial ? numbers(points) : ""
    let label: Text = marking == .followUps ? Text("Self-assessment: ", "自评：") : Text("", "")
    stage.say(
      points.count == count ? .right : .text,
      Text(
        label.english
          + "\(points.count) of \(count)\(isPartial ? " (you covered \(which))" : "").",
        label.chinese + "\(points.count)/\(count)\(isPartial ? "（第 \(which) 点）" : "")。"))
    if asksFollowUpsFirst { askOpenFollowUp() } else { askFollowUp() }
  }

  private func numbers(_ points: [Int]) -> String {
    points.map(String.init).joined(separator: language == .chinese ? "、" : ", ")
  }
}
