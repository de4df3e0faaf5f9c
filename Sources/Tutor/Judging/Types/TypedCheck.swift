import Console
import CourseFormat
import Messages
import Scoring
import Timeline
import Tree

/// `typed`: matches the last line that the learner typed.
///
/// A task in `lesson.yaml` lists checks like this one. `CheckType` describes the methods.
struct TypedCheck: CheckType {
  static let keys: [String] = ["typed"]

  /// `*` is a wildcard.
  let pattern: String

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    pattern = try entry.required(key).string()
  }

  var text: String? { "typed \(pattern)" }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    // The second form expands `k` to `kubectl`, and does not join continued lines.
    judged.lastLine.withoutContinuations.squeezed.isLike(pattern)
      || judged.console.expandingShortcut(in: judged.lastLine).squeezed.isLike(pattern)
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    [
      Difference(
        .input, expected: Text(verbatim: Value.string(pattern).flow),
        found: Text(verbatim: Value.string(judged.lastLine).flow))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    DefaultGoal.ranCommand
  }
}
