import CourseFormat
import Messages
import Tree

/// `lines`: compares the number of lines that a command prints.
struct LinesCheck: CheckType {
  static let keys: [String] = ["lines"]

  let line: String
  let comparison: Comparison

  init(line: String, comparison: Comparison) {
    self.line = line
    self.comparison = comparison
  }

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    line = try entry.required(key).string()
    comparison = try Comparison(entry)
  }

  var text: String? { "lines of \(line) \(comparison.text)" }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    comparison.holds(for: String(judged.output(of: line.forCounting, &cache).out.lineCount))
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let output: OutputCache.Value = judged.output(of: line.forCounting, &cache)
    let count: Int = output.out.lineCount
    let unit: String =
      [.equals("1"), .atLeast(1), .atMost(1)].contains(comparison) ? " line" : " lines"
    return [
      Difference(
        .command(line), expected: comparison.expectation,
        found: Text(count == 1 ? "1 line" : "\(count) lines", "\(count) 行"),
        detail: " in the output " + Value.string(output.text.trimmed).json(escapingHTML: false),
        value: comparison.value.map { Text($0.english + unit, $0.chinese + " 行") })
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    DefaultGoal.result(of: line)
  }

  var commands: [CheckedCommand] {
    let asksOnlyForAnyOutput: Bool = comparison == .equals("0") || comparison == .atLeast(1)
    return [CheckedCommand(text: line.forCounting, isCounted: !asksOnlyForAnyOutput)]
  }

  func cause(in judged: JudgedState, line: String?) -> CheckCause? {
    line.flatMap { judged.cause(ofLine: $0) }
  }
}
