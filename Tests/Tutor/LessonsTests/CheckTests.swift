import CourseFormat
import Foundation
import Judging
import LessonProofs
import Scenarios
import Testing

/// The checks of meaning accept every spelling of a state and refuse other states.
@Suite struct CheckTests {
  private static func proof(_ fields: String, isStrict: Bool = false) -> CheckReport {
    let waivers = VariationKind.allCases.map { "\($0.rawValue): Not a real task." }
    let tasks = """
      format: 1
      topic: pods
      lesson: workloads
      tasks:
        - {id: task, weight: 1, title: {en: Task, zh-Hans: Task}, ask: {en: Task, zh-Hans: Task}, waive: {\(waivers.joined(separator: ", "))}, \(fields)}
      """
    var files = SmallPractice.files([
      "small/tasks.yaml": tasks, "practice.yaml": SmallPractice.index + "\nguards: false",
    ])
    files.isStrict = isStrict
    return PracticeProof.proof(files, seeds: [1], only: ["task"])
  }

  private static func quoted(_ text: String) -> String {
    "'" + text.replacingOccurrences(of: "'", with: "''") + "'"
  }

  private static func mark(_ checks: String, words: String = "Done") -> String {
    "{words: {en: \(quoted(words)), zh-Hans: \(quoted(words))}, when: [\(checks)]}"
  }

  /// `Scenarios/checks.md` explains its format.
  @Test func checksHoldAndFailAsListed() throws {
    let text = try TextFixture("Tests/Tutor/LessonsTests/Scenarios/checks.md").text()
    for section in text.components(separatedBy: "\n# ").dropFirst() { Self.play(section) }
  }

  private static func play(_ section: String) {
    func lines(_ prefix: String) -> [String] {
      section.split(separator: "\n").filter { $0.hasPrefix(prefix) }
        .map { String($0.dropFirst(prefix.count)) }
    }
    func list(_ lines: [String]) -> String { "[\(lines.map(quoted).joined(separator: ", "))]" }
    // No mark may hold at the start, so each also waits for a last line.
    let marks = (lines("+ ") + lines("- ").map { "{not: [\($0)]}" }).map {
      mark("{object: cm/done}, " + $0, words: "`\($0)`")
    }
    let proof = proof(
      "world: \(lines("world: ").first ?? "{nodes: 1}"), before: \(list(lines("> "))), "
        + "solution: \(list(lines("$ ") + ["kubectl create configmap done"])), "
        + "marks: [\(marks.joined(separator: ", "))]")
    #expect(proof.holds, "\(proof.text)")
  }

  private static let guarded: String = """
    world: {nodes: 1}, before: kubectl create configmap a, solution: kubectl create configmap b, \
    marks: [\(mark("{object: cm/b}")), {guard: true, words: {en: Kept, zh-Hans: Kept}, when: [{object: cm/a}]}]
    """

  @Test func aGuardEarnsNothingAndCostsEverything() {
    let attempts =
      "[{lines: 'true', earns: 0}, {lines: [kubectl delete cm a, kubectl create cm b], earns: 0}]"
    let proof = Self.proof(Self.guarded + ", attempts: " + attempts)
    #expect(proof.holds, "\(proof.text)")
    let broken = Self.proof(Self.guarded.replacingOccurrences(of: "cm/a", with: "cm/c"))
    #expect(broken.text.contains("this guard fails before the task starts: Kept"))
  }

  @Test func aBuiltInTaskNeedsTwoSolutionsAndTwoWrongOnes() {
    let proof = Self.proof(Self.guarded + ", others: [kubectl create configmap b]", isStrict: true)
    #expect(proof.text.contains("needs a second, different solution"))
    #expect(proof.text.contains("needs two different wrong solutions"))
  }

  @Test func shardsAddUpToTheWholeProof() throws {
    let wrong = SmallPractice.tasks.replacingOccurrences(of: "earns: 75", with: "earns: 50")
    for tasks in [SmallPractice.tasks, wrong] {
      let files = SmallPractice.files(["small/tasks.yaml": tasks])
      let shards = try ["0/2", "1/2"].map {
        PracticeProof.proof(files, seeds: [1], shard: try #require(Shard(parsing: $0))).json
      }
      #expect(CheckReport(merging: shards)?.text == PracticeProof.proof(files, seeds: [1]).text)
    }
  }
}
