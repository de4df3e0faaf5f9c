import CourseFormat
import Judging
import Messages

extension Page {
  /// Lists up to three differences between expected and actual values, below a checklist line.
  package mutating func list(_ differences: [Difference], hidesCommands: Bool = true) {
    var lines: [String] = []
    for difference in differences {
      guard let line = difference.text(language, hidesCommand: hidesCommands), !lines.contains(line)
      else { continue }
      lines.append(line)
      if lines.count == 3 { break }
    }
    for line in lines { remark(line) }
  }

  /// Adds a line to a checklist for each shared guard that fails.
  ///
  /// - Parameter hidesGoals: true to leave out the values that the task's own checks expect.
  package mutating func list(_ violations: [GuardViolation], hidesGoals: Bool) {
    for kind in SharedGuard.allCases where violations.contains(where: { $0.kind == kind }) {
      paragraph(
        [.text(kind.requirement[language])], first: checkbox(false), rest: Self.margin,
        style: .wrong)
      list(
        violations.filter { $0.kind == kind && !(hidesGoals && $0.goal != nil) }.map(\.difference))
      remark(kind.rationale[language])
    }
  }

  package mutating func sayNotChecked(_ limitation: Limitation) {
    let subject: Text = limitation.subject
    say(
      .hint,
      Text(
        "This task could not be checked, because its check needs something that is not simulated: \(subject.english). It counts as neither right nor wrong; in an assignment, your teacher decides.",
        "本任务无法检查，因为检查用到了未模拟的功能：\(subject.chinese)。本任务不判对错；如果是作业，成绩由老师决定。")[language])
  }

  private static let margin: String = "      "

  private mutating func remark(_ text: String) {
    paragraph(
      [.text(text.withoutControlCharacters)], first: Self.margin, rest: Self.margin, style: .note)
  }
}
