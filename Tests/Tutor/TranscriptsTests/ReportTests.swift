import Console
import Lessons
import Testing
import Transcripts
import Tree

/// Text taken from a transcript cannot break out of its field, in any report format.
@Suite struct ReportTests {
  private static let grade: Grade = {
    var grade = Grade("a,b.cast")
    grade.seed = "1"
    grade.kind = "lesson"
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

  private func report(_ format: GradeFormat) -> String {
    var report = GradeReport(format)
    return report.opening + report.entry(Self.grade) + report.closing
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
    grade.mark = PassMark(percent: 50)
    #expect(grade.exitStatus == 0)
  }

  @Test func anExamHasAMark() {
    var grade = Self.grade
    grade.mark = .standard(for: "exam")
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
