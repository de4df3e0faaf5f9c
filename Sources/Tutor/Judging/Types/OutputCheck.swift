import CourseFormat
import Messages
import Tree

/// `output`: compares a command's output.
struct OutputCheck: CheckType {
  static let keys: [String] = ["output"]
  private static let lineCounter: String = " | wc -l"

  let line: String
  let comparison: Comparison

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    line = try entry.required(key).string()
    comparison = try Comparison(entry)
  }

  var text: String? { "output of \(line) \(comparison.text)" }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    comparison.holds(for: judged.result(of: line, for: comparison, &cache))
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    if line.hasSuffix(Self.lineCounter) {
      let counted = LinesCheck(
        line: String(line.dropLast(Self.lineCounter.count)), comparison: comparison)
      return counted.differences(in: judged, &cache)
    }
    let output: Value = .string(judged.result(of: line, for: comparison, &cache))
    return [
      Difference(
        .command(line), expected: comparison.expectation, found: Text(verbatim: output.flow),
        value: comparison.value)
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    let goal: Text = DefaultGoal.result(of: line)
    guard case .contains(let text) = comparison, DefaultGoal.isShowable(text) else { return goal }
    return Text("\(goal.english.dropLast()) (\(text)).", "\(goal.chinese.dropLast())（\(text)）。")
  }

  var commands: [CheckedCommand] {
    switch comparison {
    case .equals(let text), .contains(let text): [CheckedCommand(text: line, sought: [text])]
    default: [CheckedCommand(text: line)]
    }
  }

  func cause(in judged: JudgedState, line: String?) -> CheckCause? {
    line.flatMap { judged.cause(ofLine: $0) }
  }
}
