import Console
import Resources
import Tree

/// Gradescope's `results.json`, which describes one student. Their best transcript counts.
package struct GradescopeResults: Sendable {
  /// When a student sees their score.
  package enum Visibility: String, CaseIterable, Sendable {
    case visible
    case afterDueDate = "after_due_date"
    case afterPublished = "after_published"
  }

  static let opening: String = "{\"tests\": ["
  /// Flags that tell a student why their upload earns less than they expect. The rest are hidden.
  private static let studentFlags: Set<GradeFlag.Code> = [
    .modified, .unverified, .wrongSetup, .wrongSeed, .wrongLearner, .notOnRoster, .missing, .solve,
    .unfinished, .unknownSubmitter,
  ]

  private let language: Language
  private let isDetailed: Bool
  /// The assignment's total in thousandths of a point; nil to report unscaled points.
  private let total: Int?
  private let visibility: Visibility
  private var best: Grade?
  private var hasTests: Bool = false

  package init(
    language: Language, isDetailed: Bool = false, total: Int? = nil,
    visibility: Visibility = .afterPublished
  ) {
    (self.language, self.isDetailed) = (language, isDetailed)
    (self.total, self.visibility) = (total, visibility)
  }

  /// The whole file.
  package func text(for grades: [Grade]) -> String {
    var results: GradescopeResults = self
    let entries: [String] = grades.map { results.entry($0) }
    return Self.opening + entries.joined() + results.closing
  }

  /// A transcript's tests: whether it was accepted, the flags to review, and each scored item.
  mutating func entry(_ grade: Grade) -> String {
    if best.map({ (score(of: $0), $0.credit ?? -1) < (score(of: grade), grade.credit ?? -1) })
      ?? true
    {
      best = grade
    }
    let reasons: [String] = grade.remarks.filter { Self.studentFlags.contains($0.code) }.map(
      \.message)
    let flags: [String] = grade.remarks.filter { !Self.studentFlags.contains($0.code) }.map(
      \.message)
    let name: String = [grade.learner, grade.file].filter { !$0.isEmpty }.joined(separator: " ")
    var tests: [Value] = [
      test(
        name.isEmpty ? Text("Submission", "提交")[language] : name,
        [grade.verdict[language]] + [grade.problem].compactMap { $0 } + reasons,
        isPassed: grade.hasPassed != false, visibility: "visible")
    ]
    if !flags.isEmpty {
      tests.append(
        test(Text("To review", "需复核")[language], flags, isPassed: false, visibility: "hidden"))
    }
    let isCredited: Bool = grade.credit != nil
    tests += grade.items.filter { $0.maximum > 0 }.map { item in
      test(
        item.id, [item.summary(in: language, isDetailed: isDetailed)],
        Points(
          score: isCredited ? scaled(item.score, in: grade) : 0,
          maximum: scaled(item.maximum, in: grade)),
        isPassed: isCredited && item.score == item.maximum, visibility: visibility.rawValue)
    }
    defer { hasTests = true }
    return (hasTests ? ",\n" : "\n") + tests.map { "  " + $0.json() }.joined(separator: ",\n")
  }

  var closing: String {
    let extra: Value = [
      "percent": best?.points.percent?.pointsTree ?? .null,
      "credit": best?.credit?.pointsTree ?? .null,
      "flags": .array((best?.remarks ?? []).map { .string($0.code.rawValue) }),
    ]
    return
      "\n], \"score\": \((best.map(score) ?? 0).points), \"visibility\": \"\(visibility.rawValue)\", "
      + "\"stdout_visibility\": \"hidden\", \"extra_data\": \(extra.json())}\n"
  }

  private func score(of grade: Grade) -> Int {
    grade.credit == nil ? 0 : scaled(grade.points.score, in: grade)
  }

  private func scaled(_ points: Int, in grade: Grade) -> Int {
    guard let total, grade.points.maximum > 0 else { return points }
    return (points * total + grade.points.maximum / 2) / grade.points.maximum
  }

  private func test(
    _ name: String, _ output: [String], _ points: Points = Points([]), isPassed: Bool,
    visibility: String
  ) -> Value {
    [
      "name": .string(name.inOneLine), "name_format": "text",
      "output": .string(output.map(\.inOneLine).joined(separator: "\n")), "output_format": "text",
      "status": .string(isPassed ? "passed" : "failed"), "score": points.score.pointsTree,
      "max_score": points.maximum.pointsTree, "visibility": .string(visibility),
    ]
  }
}
