import CourseFormat
import LessonContent
import Lessons

/// Estimates how long each part of a lesson takes: the time to read and type in a run without
/// mistakes (a clean run), plus the time to work out its tasks.
///
/// `kubestep check` calls `time` for each screen that it plays, which adds up `seconds` by step.
/// `checkParts` then compares the totals with the `minutes` in `lesson.yaml`.
extension LessonProof {
  /// In minutes.
  private static let longestPart: Int = 20
  private static let secondsPerLine: Double = 10
  private static let secondsPerTask: Double = 60
  /// 200 characters a minute.
  private static let secondsPerKey: Double = 0.3
  /// 150 words or 260 Chinese characters a minute.
  private static let secondsPer: (word: Double, character: Double) = (60 / 150, 60 / 260)

  /// Adds the time that it takes to type an input at one step and to read what it printed.
  mutating func time(
    input: (text: String, step: Int)?, output spans: [Span], _ walkthrough: Walkthrough
  ) {
    guard walkthrough.language == lesson.languages.first else { return }
    if let (text, step) = input {
      seconds[step] += Self.secondsPerLine * Double(max(1, text.split(separator: "\n").count))
    }
    for word in spans.map(\.text).joined().split(whereSeparator: \.isWhitespace) {
      seconds[walkthrough.index] += max(
        Self.secondsPer.word, Double(word.count(where: \.isHan)) * Self.secondsPer.character)
    }
  }

  /// The time to work out a task, plus the typing time of each solution line beyond
  /// `secondsPerLine`.
  private static func workingSeconds(_ step: Step) -> Double {
    guard case .task(let task) = step.content else { return 0 }
    var total: Double = secondsPerTask
    for line in task.solution.joined(separator: "\n").split(separator: "\n") {
      total += max(0, Double(line.count) * secondsPerKey - secondsPerLine)
    }
    return total
  }

  mutating func checkParts() {
    let entries: [Entry] = lesson.definition["parts"]?.items ?? []
    if entries.isEmpty { fail(as: .course, nil, "missing field parts") }
    for (number, (part, entry)) in zip(lesson.parts, entries).enumerated() {
      let steps: [Int] = lesson.steps.indices.filter { lesson.part(ofStep: $0) == number }
      let clean: Double = steps.reduce(0) { $0 + seconds[$1] } / 60
      let work: Double = steps.map { Self.workingSeconds(lesson.steps[$0]) }.reduce(0, +) / 60
      let exact: Double = clean + work
      let problem: String = "part \(number + 1) takes about \(Int(exact.rounded(.up))) minutes"
      // For other courses, the limit applies only to the clean run, as it did when they were
      // written.
      let isLong: Bool = clean > Double(Self.longestPart)
      if isLong || part.minutes > Self.longestPart {
        fail(
          as: isLong ? .style : .course, entry.line, "\(problem); the limit is \(Self.longestPart)")
      }
      if abs(exact + 0.5 - Double(part.minutes)) > 1 {
        // Half a minute of slack, so that a reworded message does not change every lesson.
        fail(as: .advice, entry.line, "\(problem), not \(part.minutes)")
      }
      let kinds: [Step.Kind] = steps.map { lesson.steps[$0].kind }
      if number + 1 < entries.count, kinds.last != .task, kinds.suffix(2) != [.task, .text] {
        fail(
          as: .style, entry.line, "part \(number + 1) must end with a task, or a task and a text")
      }
    }
  }
}
