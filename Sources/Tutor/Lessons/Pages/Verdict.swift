import Answers
import Markdown
import Messages

/// The result of an answer. Web pages also show it on the question's choices.
package struct Verdict: Hashable, Sendable {
  package let form: AnswerForm
  /// The learner's answer; nil if the question was skipped.
  package let given: [String]?
  /// The correct answer; empty while the learner has another try.
  package let right: [String]
  package let isRight: Bool

  package init(form: AnswerForm, given: [String]?, right: [String], isRight: Bool) {
    self.form = form
    self.given = given
    self.right = right
    self.isRight = isRight
  }

  package var style: Span.Style {
    if isRight { return .right }
    return given == nil ? .note : .wrong
  }

  package var withoutTruth: Verdict {
    Verdict(form: form, given: given, right: [], isRight: isRight)
  }
}

extension Page {
  /// Prints a remark in the verdict's color. After a wrong answer, it adds the correct one in a
  /// neutral style.
  package mutating func show(
    _ verdict: Verdict, _ remark: Text = .none, truth: Text = .none, commands: [String] = []
  ) {
    let praise: String = verdict.isRight ? Text("Correct.", "正确。")[language] : ""
    let remark: String = verdict.given == nil ? "" : praise + remark[language]
    let truth: String = verdict.isRight ? "" : truth[language]
    guard !(remark + truth).isEmpty else { return }
    let layout = ParagraphLayout(
      columns: columns, isStyled: true, style: .question, first: "",
      rest: "")
    let parts: [Inline] = inlines(remark + truth, commands: commands)
    let text: Substring = layout.spans(of: parts).map(\.text).joined().dropLast()
    add(.verdict(verdict, remark: remark, truth: truth, question: question)) {
      $0.verbatim(verdict.style, String(text.prefix(remark.count)))
      $0.verbatim(.emphasis, text.dropFirst(remark.count) + "\n")
    }
  }
}
