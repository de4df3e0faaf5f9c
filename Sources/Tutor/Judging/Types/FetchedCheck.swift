import Console
import CourseFormat
import Messages
import Timeline
import Tree

/// `fetched`: one of the learner's commands in this step read a matching API path, such as
/// `pods?labelSelector=env`, and got an object. It does not matter which client sent the request.
struct FetchedCheck: CheckType {
  static let keys: [String] = ["fetched"]

  /// `*` is a wildcard.
  let pattern: String

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    pattern = try entry.required(key).string()
  }

  var text: String? { "fetched \(pattern)" }

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    scene.console.findings.fetched.contains { $0.isLike(pattern) }
  }

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let console: Console = scene.console
    return [
      Difference(
        .input, expected: Text(verbatim: Value.string(pattern).flow),
        found: Text(
          verbatim: Value.array(console.findings.fetched.sorted().map(Value.string)).flow))
    ]
  }

  func defaultGoal(in scene: Check.Scene) -> Text {
    DefaultGoal.ranCommand
  }
}
