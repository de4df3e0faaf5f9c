import CourseFormat
import Messages
import Tree

/// `lines`: compares the number of lines that a command prints.
struct LinesCheck: CheckType {
  static let keys: [String] = ["lines"]

  let line: String
  let comparison: Comparison

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    line = try entry.required(key).string()
    comparison = try Comparison(entry)
  }

  var text: String? { "lines of \(line) \(comparison.text)" }

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    comparison.holds(for: String(scene.output(of: line.forCounting, &cache).out.lineCount))
  }

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let output: Check.OutputCache.Value = scene.output(of: line.forCounting, &cache)
    let count: Int = output.out.lineCount
    return [
      Difference(
        .command(line), expected: comparison.expectation,
        found: Text(count == 1 ? "1 line" : "\(count) lines", "\(count) 行"),
        detail: " in the output " + Value.string(output.text.trimmed).json(escapingHTML: false))
    ]
  }

  func defaultGoal(in scene: Check.Scene) -> Text {
    DefaultGoal.result(of: line)
  }

  var commands: [CheckedCommand] {
    let asksOnlyForAnyOutput: Bool = comparison == .equals("0") || comparison == .atLeast(1)
    return [CheckedCommand(text: line.forCounting, isCounted: !asksOnlyForAnyOutput)]
  }

  func cause(in scene: Check.Scene, line: String?) -> CheckCause? {
    line.flatMap { scene.cause(ofLine: $0) }
  }
}
