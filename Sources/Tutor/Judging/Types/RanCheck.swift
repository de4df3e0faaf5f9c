import Console
import CourseFormat
import Messages
import Timeline
import Tree

/// `ran`: looks for a line in the history that matches all of the patterns.
struct RanCheck: CheckType {
  static let keys: [String] = ["ran"]

  let patterns: [String]

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    patterns = try entry.required(key).lines()
  }

  var text: String? { "ran " + patterns.joined(separator: " and ") }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    // Before matching, join continued lines, expand `k` to `kubectl` and collapse spaces.
    judged.console.typed.contains { line in
      patterns.allSatisfy(
        judged.console.expandingShortcut(in: line.withoutContinuations).squeezed.isLike)
    }
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let console: Console = judged.console
    return [
      Difference(
        .input, expected: Text(verbatim: Value.array(patterns.map(Value.string)).flow),
        found: Text(verbatim: Value.array(console.typed.suffix(5).map(Value.string)).flow))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    DefaultGoal.ranCommand
  }
}
