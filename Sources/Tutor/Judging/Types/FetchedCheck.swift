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

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    judged.console.findings.fetched.contains { $0.isLike(pattern) }
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let console: Console = judged.console
    return [
      Difference(
        .input, expected: Text(verbatim: Value.string(pattern).flow),
        found: Text(
          verbatim: Value.array(console.findings.fetched.sorted().map(Value.string)).flow))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    DefaultGoal.ranCommand
  }
}
