import CourseFormat
import Messages

/// A question that needs no cluster, in the form that question banks such as Moodle's use: text,
/// weighted answers and feedback.
package struct QuestionCard: Hashable, Sendable {
  /// A choice, or a pattern that a typed answer is compared with.
  package struct Answer: Hashable, Sendable {
    package var text: FormattedText
    /// In hundred-thousandths of a percent, as precisely as Moodle writes it: 33.33333% is 3333333.
    package var weight: Int
    /// Shown to a learner who gives this answer.
    package var feedback: FormattedText

    /// The weight for 100%.
    package static let whole: Int = 10_000_000

    package init(_ text: FormattedText, weight: Int, feedback: FormattedText = .empty) {
      self.text = text
      self.weight = weight
      self.feedback = feedback
    }
  }

  package enum Content: Hashable, Sendable {
    /// One right answer, or several that share the points.
    case choices([Answer], isSingle: Bool)
    /// Patterns in which `*` matches any text. The first that matches decides.
    case words([Answer])
    /// `N`, `N:TOLERANCE`, `MIN..MAX` or `*`. The first that matches decides.
    case numbers([Answer])
    case pairs([Pair])
  }

  package struct Pair: Hashable, Sendable {
    /// Empty for a distractor.
    package var left: FormattedText
    package var right: FormattedText

    package init(left: FormattedText, right: FormattedText) {
      self.left = left
      self.right = right
    }
  }

  package var name: String
  /// The lesson or subject that it is filed under.
  package var category = ""
  package var text: FormattedText
  package var content: Content
  /// The feedback shown after any answer.
  package var feedback: FormattedText = .empty

  package init(name: String, text: FormattedText, content: Content) {
    self.name = name
    self.text = text
    self.content = content
  }

  /// Why the question cannot be asked or graded; nil if it can.
  package var problem: Text? {
    if text.plainText.isEmpty { return Text("the question has no text", "缺少题干") }
    let answers: [Answer]
    switch content {
    case .pairs(let pairs):
      if pairs.count < 2 || pairs.allSatisfy(\.left.isEmpty) {
        return Text("a matching question needs at least two pairs", "匹配题至少需要两组配对")
      }
      return pairs.contains(where: \.right.isEmpty)
        ? Text("a pair has nothing after ->", "有一组配对的 -> 后面没有内容") : nil
    case .choices(let choices, _):
      if choices.count < 2 { return Text("at least two choices are required", "至少需要两个选项") }
      answers = choices
    case .words(let words): answers = words
    case .numbers(let numbers):
      if let text = numbers.map(\.text.source).first(where: { NumericRange($0) == nil }) {
        return Text(
          "\"\(text.prefix(40))\" is not a number or a range", "“\(text.prefix(40))”不是数字或范围")
      }
      answers = numbers
    }
    if answers.contains(where: \.text.isEmpty) { return Text("an answer is empty", "有一个答案为空") }
    return answers.contains { $0.weight > 0 } ? nil : Text("no answer is correct", "没有正确答案")
  }
}

extension QuestionCard.Content {
  /// A true/false question, with the feedback for a wrong and for a right answer.
  package static func trueFalse(
    _ isTrue: Bool, wrong: FormattedText = .empty, right: FormattedText = .empty
  ) -> Self {
    .choices(
      [true, false].map { value in
        QuestionCard.Answer(
          FormattedText(String(value)), weight: value == isTrue ? QuestionCard.Answer.whole : 0,
          feedback: value == isTrue ? right : wrong)
      }, isSingle: true)
  }

  /// The arguments of `trueFalse` if this is such a question.
  package var trueFalse: (isTrue: Bool, wrong: FormattedText, right: FormattedText)? {
    guard case .choices(let choices, isSingle: true) = self, choices.count == 2 else { return nil }
    let isTrue = choices[0].weight > 0
    let wrong = choices[isTrue ? 1 : 0].feedback
    let right = choices[isTrue ? 0 : 1].feedback
    return self == .trueFalse(isTrue, wrong: wrong, right: right) ? (isTrue, wrong, right) : nil
  }
}

extension QuestionCard.Answer {
  /// Reads a percentage from -100 to 100.
  package static func weight(percent text: String) -> Int? {
    guard let percent = NumericRange.number(text), abs(percent) <= 100 else { return nil }
    return Int((percent * 100_000).rounded())
  }

  /// The weight as `33.33333` or `-50`.
  package var percent: String {
    let whole = weight.magnitude / 100_000
    let rest = weight.magnitude % 100_000
    var fraction = String(rest + 100_000).dropFirst()
    while fraction.last == "0" { fraction.removeLast() }
    return (weight < 0 ? "-" : "") + String(whole) + (fraction.isEmpty ? "" : ".\(fraction)")
  }
}

/// A question that an import or export skipped, because it is invalid or the format cannot express
/// it.
package struct Omission: Error, Hashable, Sendable {
  /// Counted from 1; nil where a question has no line.
  package var line: Int?
  package var name: String
  package let reason: Text

  package init(line: Int? = nil, name: String = "", reason: Text) {
    self.line = line
    self.name = name
    self.reason = reason
  }

  package var message: Text {
    let title =
      name.isEmpty ? "" : " \"\(name.withoutControlCharacters.squeezed.prefix(60))\""
    let detail = { (text: String) in text.withoutControlCharacters.squeezed }
    return Text(
      (line.map { "line \($0): " } ?? "") + "skipped\(title): " + detail(reason.english),
      (line.map { "第 \($0) 行：" } ?? "") + "已跳过\(title)：" + detail(reason.chinese))
  }
}
