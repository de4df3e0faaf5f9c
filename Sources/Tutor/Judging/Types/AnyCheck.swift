import CourseFormat
import Messages

/// `any`: holds if one of its checks does.
struct AnyCheck: CheckType {
  static let keys: [String] = ["any"]

  let checks: [Check]

  init(_ checks: [Check]) { self.checks = checks }

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    checks = try Check.list(entry.required(key))
  }

  var text: String? { "any of (" + checks.map(\.text).joined(separator: ", ") + ")" }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    checks.contains { $0.body.holds(in: judged, &cache) }
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    guard checks.isEmpty else { return checks.flatMap { $0.differences(in: judged, &cache) } }
    return [
      Difference(expected: Text("a check that holds", "有一项检查成立"), found: Text("no checks", "没有检查项"))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    var goals: [Text] = []
    for goal in checks.map({ $0.defaultGoal(in: judged) }) where !goals.contains(goal) {
      goals.append(goal)
    }
    guard (1...3).contains(goals.count) else { return DefaultGoal.generic }
    return Text(
      goals.map(\.english).joined(separator: " Or: "),
      goals.map(\.chinese).joined(separator: "或者："))
  }

  var commands: [CheckedCommand] { checks.flatMap(\.commands) }

  func requestLines(in judged: JudgedState) -> [String] {
    checks.flatMap { $0.body.requestLines(in: judged) }
  }
}
