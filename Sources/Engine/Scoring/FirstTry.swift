import Messages
import Tree
import Typography

/// The result of a student's first try at a question, a prediction or a task. The class report uses
/// it to find what to reteach.
package struct FirstTry: Hashable, Codable, Sendable {
  package struct Mistake: Hashable, Codable, Sendable {
    /// Groups the students who made the same mistake, in either language.
    package let key: String
    /// The wrong answer or the failed goal. The text is empty in a language that the transcript
    /// does not use.
    package let text: Text
    package let isGoal: Bool

    package init(key: String, text: Text, isGoal: Bool = false) {
      self.key = key
      self.text = text
      self.isGoal = isGoal
    }

    /// A placeholder for a wrong answer that an older transcript did not record.
    package static let notRecorded = Mistake(key: "", text: Text("Not recorded", "未记录"))

    package init(goal: Text) { self.init(key: goal.english, text: goal, isGoal: true) }
  }

  /// The ID of the step, question or task.
  package let item: String
  /// The lesson step that teaches the item.
  package let link: StudyLink
  package let isRight: Bool
  /// Nil for a correct try, and if the student gave up or took a hint without trying.
  package let mistake: Mistake?

  package init(item: String, link: StudyLink, isRight: Bool, mistake: Mistake?) {
    self.item = item
    self.link = StudyLink(lesson: link.lesson, step: link.step)
    self.isRight = isRight
    self.mistake = isRight ? nil : mistake
  }

  /// The JSON form: `[item, lesson, step, isRight]`, followed by a mistake's key, text and
  /// `isGoal`.
  package var tree: Value {
    let parts: [Value] = mistake.map { [.string($0.key), $0.text.pair, .bool($0.isGoal)] } ?? []
    return .array(
      [.string(item), .string(link.lesson), .string(link.step), .bool(isRight)] + parts)
  }

  package init?(_ tree: Value) {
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

extension Text {
  /// The JSON form `[English, Chinese]`, with control characters made safe to print.
  package var pair: Value {
    .array([english, chinese].map { .string(TerminalSanitizer.line($0)) })
  }

  package init(pair: Value?) {
    self.init(pair?.array?.first?.string ?? "", pair?.array?.last?.string ?? "")
  }
}
