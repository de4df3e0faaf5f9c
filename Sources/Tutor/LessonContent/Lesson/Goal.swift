import CourseFormat
import Judging
import Messages

/// One line of a task's checklist, with the checks that decide it.
package struct Goal: Sendable {
  /// The author's wording; nil for a check that is not under a goal.
  package let text: Text?
  package let checks: [Check]
  package let line: Int?

  init(_ text: Text, checks: [Check], line: Int? = nil) {
    self.text = text
    self.checks = checks
    self.line = line
  }

  /// Reads a list whose items are `{goal: TEXT, when: [CHECKS]}` or plain checks.
  static func list(_ entry: Entry?) throws(LessonProblem) -> [Goal] {
    try entry?.list().mapping(Goal.init(_:)) ?? []
  }

  private init(_ entry: Entry) throws(LessonProblem) {
    line = entry.line
    guard entry.value["goal"] != nil || entry.value["when"] != nil else {
      text = nil
      checks = [try Check(entry)]
      return
    }
    try entry.only("goal", "when")
    let wording: Entry = try entry.required("goal")
    let words: Text = try wording.bothLanguages()
    guard !words.english.trimmed.isEmpty, !words.chinese.trimmed.isEmpty else {
      throw wording.problem("a goal must not be empty")
    }
    text = Text(words.english.squeezed, words.chinese.squeezed)
    checks = try Check.list(entry.required("when"))
    guard !checks.isEmpty else { throw entry.problem("a goal needs at least one check under when") }
  }
}
