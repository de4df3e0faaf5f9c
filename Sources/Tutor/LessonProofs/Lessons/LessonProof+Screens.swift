import Console
import CourseFormat
import LessonContent
import Lessons
import Markdown
import Typography

/// Checks that each screen fits an 80×24 terminal, highlights the key line of long output, and uses
/// no unsimulated feature.
///
/// `kubestep check` calls `checkScreen` with the styled text (`Span`) that each input printed. A
/// key line is a line of output that contains one of the step's `mark` strings.
extension LessonProof {
  private static let columns: Int = 80
  /// One row is left for the prompt.
  private static let rows: Int = 23
  /// The first screen is followed by remarks on recording and prerequisites.
  private static let remarkRows: Int = 3
  /// Longer command output needs a key line.
  private static let plainOutputRows: Int = 5

  /// - Parameter walkthrough: the lesson after it has printed `spans`.
  mutating func checkScreen(_ spans: [Span], _ walkthrough: Walkthrough, needsMark: Bool = true) {
    var folding = RowFolding()
    let step = walkthrough.step
    // Lay out command output as the terminal would, and then count the wrapped rows.
    let text: String = spans.map { span in
      [.output, .error, .keyLine].contains(span.style)
        ? folding.text(span.text, width: Self.columns) : span.text
    }
    .joined()
    let lines = text.drop { $0 == "\n" }.split(separator: "\n", omittingEmptySubsequences: false)
    let rows = lines.dropLast().reduce(0) { sum, line in
      sum + max(1, (String(line).displayWidth + Self.columns - 1) / Self.columns)
    }
    let location = "\(step.id) (\(walkthrough.language.rawValue), \(Self.name(of: walkthrough)))"
    count("screens")
    checkPicture(walkthrough)
    let limit = Self.rows - (walkthrough.pastPauses.count == 1 ? Self.remarkRows : 0)
    if rows > limit {
      fail(
        as: .style, step.line,
        "\(location) takes \(rows) rows at 80 columns; the limit is \(limit)")
    }
    let marked = spans.filter { $0.style == .keyLine }.map(\.text)
    shownMarks += step.marks.filter { mark in marked.contains { $0.contains(mark) } }.map {
      (step.id, $0)
    }
    let output = spans.filter { $0.style == .output }.map(\.text).joined().count { $0 == "\n" }
    // The page of a packet's hop marks its own changes.
    if needsMark, output > Self.plainOutputRows, marked.isEmpty,
      walkthrough.console.debugger.traceWalk == nil
    {
      fail(
        as: .style, step.line,
        "\(location) has \(output) lines of output; highlight the key line with mark")
    }
    if let note = lines.first(where: { $0.contains("kubestep: not simulated") }) {
      fail(as: .warning, step.line, "\(step.id): \(String(note).trimmed)")
    }
  }

  /// Warns about each `mark` that highlighted no line of output.
  mutating func checkMarks() {
    for step in lesson.steps {
      // A quick check does not see the output that follows a wrong answer.
      let parts =
        lesson.texts.first?.step(step.id)?.parts.filter { $0.name.hasPrefix("wrong") } ?? []
      let hasUnseenOutput: Bool = parts.flatMap(\.blocks).contains {
        if case .commands = $0.content { true } else { false }
      }
      if options.isQuick, hasUnseenOutput { continue }
      for mark in step.marks where !shownMarks.contains(where: { $0 == (step.id, mark) }) {
        fail(as: .warning, step.line, "\(step.id): no line of output contains the mark \(mark)")
      }
    }
  }

  private static func name(of walkthrough: Walkthrough) -> String {
    switch walkthrough.phase {
    case .paused(let pause): "pause " + (walkthrough.currentWalk?.pauses[pause].id ?? "")
    case .over: "result"
    case .complete: "end"
    case .reading, .asking, .working: "opening"
    }
  }
}
