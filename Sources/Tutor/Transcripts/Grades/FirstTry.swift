import LessonContent
import Messages
import Tree

/// How a student's first try at a question, a prediction or a task went.
package struct FirstTry: Hashable, Sendable {
  package struct Mistake: Hashable, Sendable {
    /// The same for every student who made this mistake, in either language.
    let key: String
    /// The wrong answer or the goal that failed. A language that the transcript lacks is empty.
    let text: Text
    let isGoal: Bool

    package init(key: String, text: Text, isGoal: Bool = false) {
      self.key = key
      self.text = text
      self.isGoal = isGoal
    }

    package init(goal: Text) { self.init(key: goal.english, text: goal, isGoal: true) }
  }

  let item: String
  /// The step that teaches it.
  let link: StudyLink
  let isRight: Bool
  /// Nil also if the student gave up or took a hint without trying.
  let mistake: Mistake?

  package init(item: String, link: StudyLink, isRight: Bool, mistake: Mistake?) {
    self.item = item
    self.link = StudyLink(lesson: link.lesson, step: link.step)
    self.isRight = isRight
    self.mistake = isRight ? nil : mistake
  }

  var tree: Value {
    let parts: [Value] = mistake.map { [.string($0.key), $0.text.pair, .bool($0.isGoal)] } ?? []
    return .array(
      [.string(item), .string(link.lesson), .string(link.step), .bool(isRight)] + parts)
  }

  init?(_ tree: Value) {
    guard let parts = tree.array, [4, 7].contains(parts.count) else { return nil }
    let mistake: Mistake? =
      parts.count == 4
      ? nil
      : Mistake(key: parts[4].string ?? "", text: Text(pair: parts[5]), isGoal: parts[6] == true)
    self.init(
      item: parts[0].string ?? "",
      link: StudyLink(lesson: parts[1].string ?? "", step: parts[2].string),
      isRight: parts[3] == true, mistake: mistake)
  }
}

extension Transcript {
  /// The first wrong answer or guess at each step of a lesson, in the words that the learner saw.
  package func firstWrongAnswers(in moments: [Moment]) -> [String: FirstTry.Mistake] {
    var answers: [String: FirstTry.Mistake] = [:]
    for moment in moments where moment.kind == .wrong && lines.indices.contains(moment.position - 1)
    {
      let record: LineRecord = lines[moment.position - 1].record
      // A moment's text includes the learner's own words, which could identify them.
      guard let id = moment.id, answers[id] == nil, let words = moment.answer,
        let answer = record.missedGuess?.answer ?? record.items.lazy.compactMap(\.answer).first
      else { continue }
      let text: Text =
        start?.surroundings.language == .chinese
        ? Text("", words + (moment.truth.map { "（正确答案：\($0)）" } ?? ""))
        : Text(words + (moment.truth.map { " (right answer: \($0))" } ?? ""), "")
      answers[id] = FirstTry.Mistake(
        key: answer + " " + (record.missedGuess?.truth ?? ""), text: text)
    }
    return answers
  }
}
