import Foundation
import LessonContent
import Lessons
import Scenarios
import Scoring
import Testing

/// Scenarios as text: a line beginning with `▷ ` is typed, what follows up to the next is what it printed.
/// Lines of stderr start with `!`.
///
/// Headers: `# lesson NAME` (else the small one), `# zh-Hans`, `# accessible`, `# columns N`.
@Suite struct ScenarioTests {
  @Test(arguments: TextFixture.all(in: "Tests/Tutor/LessonsTests/Scenarios"))
  func scenario(_ fixture: TextFixture) throws {
    try fixture.check { try Self.play($0) }
  }

  static func play(_ text: String) throws -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let headers = lines.prefix { $0.hasPrefix("# ") }
    func header(_ name: String) -> String? {
      headers.first { $0.hasPrefix("# \(name)") }.map { String($0.dropFirst(3 + name.count)) }
    }
    var course: Course?
    var glossary = Glossary.empty
    var lesson = try SmallLesson.lesson()
    if let name = header("lesson") {
      let whole = try Course(SmallLesson.course)
      course = whole
      glossary = try Glossary(SmallLesson.course)
      lesson = try whole.lesson(try #require(whole.find(name)), SmallLesson.course)
    }
    var around = SessionSettings(
      language: header("zh-Hans") == nil ? .english : .chinese,
      columns: Int(header("columns") ?? "") ?? 80)
    around.isAccessible = header("accessible") != nil
    var walkthrough = Walkthrough(lesson, course: course, glossary: glossary, around)
    var result = headers.map { $0 + "\n" }.joined()
    result += walkthrough.takeSpans().map(\.text).joined() + walkthrough.prompt + "\n"
    for line in lines where line.hasPrefix("▷ ") || line == "▷" {
      let spans = walkthrough.run(String(line.dropFirst(2))) {
        (nil, "error: the path \"\($0)\" does not exist")
      }
      let printed = spans.map { $0.style == .error ? PromptScenario.marked($0.text) : $0.text }
      result += line + "\n" + printed.joined() + walkthrough.prompt + "\n"
    }
    return PromptScenario.masked(result)
  }

}
