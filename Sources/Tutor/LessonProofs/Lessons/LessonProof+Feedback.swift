import Answers
import Console
import LessonContent
import Lessons
import Markdown

/// Checks that the lesson answers every wrong guess.
extension LessonProof {
  /// - Parameter asking: the lesson while the question is open.
  mutating func checkFeedback(
    _ question: Question, at pause: Walk.Pause?, truth: [String], in asking: Walkthrough
  ) {
    let step: Step = asking.step
    // The empty answer stands for any that has no section of its own.
    let answers: [[String]] =
      question.form == .choice ? asking.choices.map { [$0] }.filter { $0 != truth } : [[]]
    let missing: [[String]] = answers.filter { asking.feedback(onWrong: $0, at: pause) == nil }
    // Skip the answers in the step's field `wrong`: the text check already requires their sections.
    for answer in missing where !question.wrong.contains(answer.joined()) {
      let section: String = (["wrong"] + [pause?.id].compactMap(\.self) + answer).joined(
        separator: " ")
      // Outside a pause, `### wrong ANSWER` is valid only if the step's field `wrong` lists ANSWER.
      let listing: String =
        pause == nil && !answer.isEmpty ? ", and list \(answer.joined()) in the field wrong" : ""
      fail(
        as: .suggestion, step.line,
        "\(step.id): a wrong guess gets no feedback; add the section \"### \(section)\"\(listing)")
    }
    guard pause != nil, isBuiltIn else { return }
    // The longest feedback makes the fullest screen.
    func length(_ answer: [String]) -> Int {
      asking.feedback(onWrong: answer, at: pause)?.wording.count ?? 0
    }
    guard let longest = answers.max(by: { length($0) < length($1) }) else { return }
    let typed: String = longest.first ?? String((truth.first.flatMap { Int($0) } ?? 0) + 1)
    var copy: Walkthrough = asking
    // A pipe gets every detail of a hop, but only a terminal has a height.
    copy.sessionSettings.isTerminal = true
    let spans: [Span] = copy.run("answer " + typed) { Console.noDisk($0) }
    checkScreen(spans, copy)
  }
}
