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

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    // Before matching, join continued lines, expand `k` to `kubectl` and collapse spaces.
    scene.console.typed.contains { line in
      patterns.allSatisfy(
        scene.console.expandingShortcut(in: line.withoutContinuations).squeezed.isLike)
    }
  }

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let console: Console = scene.console
    return [
      Difference(
        .input, expected: Text(verbatim: Value.array(patterns.map(Value.string)).flow),
        found: Text(verbatim: Value.array(console.typed.suffix(5).map(Value.string)).flow))
    ]
  }

  func defaultGoal(in scene: Check.Scene) -> Text {
    DefaultGoal.ranCommand
  }
}
