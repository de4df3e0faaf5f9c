import Assignments
import Grades
import Messages
import Scoring
import Testing
import Tree

/// Each report format keeps its shape, whatever text a transcript holds, and gives an ungraded run no score.
@Suite struct ReportTests {
  private static let grade: Grade = {
    var grade = Grade("a,b.cast")
    grade.seed = "1"
    grade.kind = .lesson
    grade.lesson = "selectors"
    grade.learner = "=1+1\n</testsuite>| otto \"\u{1B}[2J"
    grade.lines = 3
    grade.time = 61_500
    grade.isEnded = true
    var item = ScoredItem(id: "gold", kind: "task", outcome: .passed, maximum: 4_000)
    item.score = 3_500
    grade.items = [item]
    grade.isCompleted = true
    return grade
  }()

  private static let advice = "to retry, run kubestep grade with --limit 120"
  private static let ungraded: Grade = {
    var grade = Self.grade
    grade.leaveUngraded("stopped at line 2", retry: GradeFlag(.notGraded, Text(advice, advice)))
    return grade
  }()

  private func report(
    _ format: GradeFormat, of grade: Grade = grade, in language: Language = .english
  ) -> String {
    var report = GradeReport(format, language: language)
    return report.opening + report.entry(grade) + report.closing
  }

  @Test func textSaysThatARunIsNotGraded() {
    let english = report(.text, of: Self.ungraded)
    #expect(english.contains("verdict: not graded") && !english.contains("not passed"))
    #expect(report(.text, of: Self.ungraded, in: .chinese).contains("结论：未评分"))
  }

  @Test func aTableHasEmptyCellsForAnUngradedRun() {
    let table = report(.csv, of: Self.ungraded)
    #expect(table.contains(",selectors,,,,") && table.contains(",unverified,"))
    #expect(table.contains(Self.advice))
  }

  @Test func junitSkipsAnUngradedRun() {
    let xml = report(.junit, of: Self.ungraded)
    #expect(xml.components(of: "<testcase ") == 2 && xml.components(of: "<skipped ") == 2)
    let skips = xml.split(separator: "\n").filter { $0.contains("<skipped ") }
    #expect(skips.allSatisfy { $0.contains(Self.advice) })
  }

  @Test func gradescopeGetsNoZeroForAnUngradedRun() throws {
    let results = try Value(json: report(.gradescope, of: Self.ungraded))
    let test = try #require(results["tests"]?[0])
    #expect(results["score"] == .null && results["tests"]?.array?.count == 1)
    #expect(test["score"] == nil && test["status"] == nil)
    let output = try #require(test["output"]?.string)
    #expect(output.contains("not graded") && output.contains("--limit"))
  }

  @Test func everyFormatKeepsItsShape() {
    #expect(
      report(.csv).contains(
        "\r\n\"a,b.cast\",\"'=1+1\\n</testsuite>| otto \"\"^[[2J\",selectors,3.5,4,yes,3,61,,verified,"
      ))
    #expect(report(.markdown).split(separator: "\n").count == 3)
    #expect(report(.markdown).contains("\\</testsuite\\>\\| otto"))
    #expect(report(.junit).components(of: "<testsuite ") == 1)
    #expect(report(.junit).components(of: "</testsuite>") == 1)
    #expect(
      report(.text).split(separator: "\n").first?.hasSuffix("selectors, seed 1, 3 lines") == true)
    #expect(report(.text).contains("3.5/4"))
  }

  @Test func aGradeTravelsAsJSON() throws {
    let tree = try Value(json: report(.json))
    #expect(tree[0].flatMap(Grade.init) == Self.grade)
    let problem = Grade("a", status: .unverified, problem: "gone")
    #expect(Grade(problem.tree) == problem && problem.exitStatus == 4)
  }

  /// A sandbox has no pass mark, and a session without typed lines does not pass.
  @Test func anEmptySessionDoesNotPass() {
    var grade = Self.grade
    grade.items = []
    #expect(grade.hasPassed == nil && grade.exitStatus == 0)
    grade.lines = 0
    #expect(grade.hasPassed == false && grade.exitStatus == 1)
  }

  @Test func aLessonHasAMark() {
    var grade = Self.grade
    grade.items[0].score = 2_000
    #expect(grade.exitStatus == 1 && grade.text(in: .english).contains("pass mark 2.4/4"))
    grade.passMark = PassMark(percent: 50)
    #expect(grade.exitStatus == 0)
  }

  @Test func anExamHasAMark() {
    var grade = Self.grade
    grade.passMark = .standard(for: .exam)
    grade.isCompleted = true
    grade.items = [ScoredItem(id: "a", kind: "task", maximum: 100)]
    for (score, passes) in [(65, false), (66, true)] {
      grade.items[0].score = score
      #expect(grade.hasPassed == passes)
    }
  }
}

extension String {
  fileprivate func components(of part: String) -> Int { ranges(of: part).count }
}
