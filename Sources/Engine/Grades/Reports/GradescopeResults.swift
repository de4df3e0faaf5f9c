import Messages
import Scoring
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
  /// Flags that tell a student why their upload earns less than they expect.
  private static let studentFlags: Set<GradeFlag.Code> = [
    .unverified, .wrongSetup, .missing, .solve, .unfinished, .unknownSubmitter,
  ]
  /// Flags that reject an upload, but whose evidence accuses the student or names a classmate.
  private static let privateFlags: [GradeFlag.Code] = [
    .modified, .wrongLearner, .wrongSeed, .notOnRoster,
  ]
  private static let rejection = Text(
    "This upload cannot be graded automatically. Upload the file that kubestep start --record wrote for your own student ID, or ask your instructor.",
    "本次提交无法自动评分。请上传 kubestep start --record 以你本人的学号写入的文件，或联系任课教师。")
  private static let retryAdvice = Text(
    "This upload is not graded, because its replay did not finish. Upload it again, or ask your instructor to run kubestep grade with a higher --limit.",
    "重放没有完成，本次提交未评分。请重新上传，或请任课教师调高 --limit 后运行 kubestep grade。")

  private let language: Language
  private let isDetailed: Bool
  /// The assignment's total in thousandths of a point; nil to report unscaled points.
  private let total: Int?
  private let visibility: Visibility
  private var best: Grade?
  private var remarks: [Value] = []
  private var hasUngraded: Bool = false
  private var hasTests: Bool = false

  package init(
    language: Language, isDetailed: Bool = false, total: Int? = nil,
    visibility: Visibility = .afterPublished
  ) {
    self.language = language
    self.isDetailed = isDetailed
    self.total = total
    self.visibility = visibility
  }

  /// The complete `results.json` for one student's transcripts.
  package func text(for grades: [Grade]) -> String {
    var results: GradescopeResults = self
    let entries: [String] = grades.map { results.entry($0) }
    return Self.opening + entries.joined() + results.closing
  }

  /// A transcript's entries in `tests`: one for whether it was accepted, and one for each scored
  /// item. No entry is hidden, because Gradescope would then hide the total too.
  mutating func entry(_ grade: Grade) -> String {
    if best.map({ rank(of: $0) < rank(of: grade) }) ?? true { best = grade }
    if grade.isOpenOnServer { hasUngraded = true }
    remarks += grade.flags.map { .string($0.message) }
    let isRejected: Bool = Self.privateFlags.contains(where: grade.has)
    let isOwn: Bool = !grade.has(.wrongLearner) && !grade.has(.notOnRoster)
    let reasons: [String] = grade.flags.filter { isOwn && Self.studentFlags.contains($0.code) }
      .map(\.message)
    let verdict: [String] =
      isRejected
      ? [Self.rejection[language]] : [grade.verdict[language], grade.problem].compactMap(\.self)
    let name: String = [grade.learner, grade.file].filter { !$0.isEmpty }.joined(separator: " ")
    var tests: [Value] = [
      test(
        name.isEmpty || !isOwn ? Text("Submission", "提交")[language] : name, verdict + reasons,
        isPassed: grade.hasPassed != false && !isRejected, visibility: "visible")
    ]
    if grade.isUngraded, !isRejected {
      hasUngraded = true
      tests[0]["output"] = .string(
        (verdict + [Self.retryAdvice[language]]).map(\.inOneLine).joined(separator: "\n"))
      for key in ["status", "score", "max_score"] { tests[0][key] = Value?.none }
    }
    let isCredited: Bool = grade.credit != nil
    tests += grade.items.filter { $0.maximum > 0 && !isRejected }.map { item in
      let title: [String] = grade.outline?.titles[item.id].map { [$0[language]] } ?? []
      return test(
        item.id, title + [item.summary(in: language, isDetailed: isDetailed)],
        Points(
          score: isCredited ? scaled(item.score, in: grade) : 0,
          maximum: scaled(item.maximum, in: grade)),
        isPassed: isCredited && item.score == item.maximum, visibility: visibility.rawValue)
    }
    if let note = grade.summary?.note, grade.isCounted, !isRejected {
      tests.append(
        test(Text("Grade", "成绩")[language], [note], isPassed: true, visibility: visibility.rawValue)
      )
    }
    defer { hasTests = true }
    return (hasTests ? ",\n" : "\n") + tests.map { "  " + $0.json() }.joined(separator: ",\n")
  }

  var closing: String {
    let extra: Value = [
      "percent": best?.points.percent?.pointsTree ?? .null,
      "credit": best?.credit?.pointsTree ?? .null,
      "flags": .array((best?.flags ?? []).map { .string($0.code.rawValue) }),
      "remarks": .array(remarks),
    ]
    let earned: Int = best.map(score) ?? 0
    // Gradescope documents only numbers, so an autograder, which has a total, never writes null.
    let result: String = hasUngraded && earned == 0 && total == nil ? "null" : earned.points
    return
      "\n], \"score\": \(result), \"visibility\": \"\(visibility.rawValue)\", "
      + "\"stdout_visibility\": \"hidden\", \"extra_data\": \(extra.json())}\n"
  }

  private func rank(of grade: Grade) -> (Int, Int, Int) {
    (score(of: grade), grade.isCounted ? 1 : 0, grade.credit ?? -1)
  }

  /// The score to report, in thousandths of a point, scaled to `total`.
  private func score(of grade: Grade) -> Int {
    guard !grade.isOpenOnServer, !grade.has(.wrongLearner) else { return 0 }
    // Gradescope cannot hold an upload for a decision, so flagged work gets what it earns.
    let percent: Int? =
      grade.summary?.percent ?? grade.credit.map { grade.summary?.earned ?? $0 }
    guard let percent else { return 0 }
    if percent == grade.points.percent { return scaled(grade.points.score, in: grade) }
    let maximum: Int = total ?? (grade.points.maximum > 0 ? grade.points.maximum : 100_000)
    return (maximum * percent + 50_000) / 100_000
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

extension Grade {
  /// True for work on a class server whose grade is not final.
  fileprivate var isOpenOnServer: Bool { summary?.isHosted == true && summary?.percent == nil }
}
