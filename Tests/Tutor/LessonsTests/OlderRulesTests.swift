import Console
import CourseFormat
import LessonContent
import PracticeSessions
import Scoring
import Snapshots
import Testing

/// Inputs that the rules of 0.6.0 judge differently from the current ones.
@Suite struct OlderRulesTests {
  private func stage(_ rules: Rules) -> PracticeContext {
    var stage = PracticeContext(language: .english)
    stage.rules = rules
    stage.sessionSettings.rules = rules
    return stage
  }

  @Test(arguments: [(Rules.v060, [1_000]), (.v070, [])])
  func aQualifiedAnswer(rules: Rules, scores: [Int]) throws {
    let practice = try Practice(SmallLesson.course, for: "quiz")
    var quiz = try Quiz(practice, asking: ["hpa-unknown"], seed: 7, on: stage(rules))
    quiz.type("too many HTTP requests")
    #expect(quiz.results.map(\.score) == scores)
  }

  @Test(arguments: [
    "kubectl create namespace a && kubectl run p --image=nginx -n a",
    "kubectl create namespace a; kubectl delete namespace a --wait=false; sleep 2; kubectl get namespace a",
    "kubectl get pods --watch; echo next > after",
  ])
  func aChainOfCommands(line: String) {
    let succeeded = [Rules.v060, .v070].map { rules in
      var console = PracticeContext.emptyConsole
      console.settings.rules = rules
      let check = line.hasSuffix("after") ? ["test -f after"] : []
      return ([line] + check).map { console.run($0) { _ in (nil, "") }.exit }.last == 0
    }
    #expect(succeeded == [false, true])
  }

  @Test(arguments: [(Rules.v060, 0), (.v070, 1_000)])
  func aWarningBesideTheOutput(rules: Rules, share: Int) throws {
    let tasks = """
      format: 1
      lesson: small
      tasks:
        - id: warned
          title: T
          weight: 1
          ask: A
          world: {nodes: 1, age: 1}
          solution: echo 5 > count
          marks: [{words: W, when: [{output: "echo 'Warning: old' >&2; cat count", equals: 5}]}]
      """
    let files = [
      "practice.yaml": "format: 1\ntasks: [small/tasks.yaml]\n", "small/tasks.yaml": tasks,
    ]
    let practice = try Practice(LessonFiles(isStrict: false) { files[$0] }, for: "exam")
    var exam = try Exam(practice, setting: ["warned"], seed: 1, minutes: 10, on: stage(rules))
    for line in ["echo 5 > count", "submit", "yes"] where !exam.isOver { exam.type(line) }
    #expect(exam.results?.map(\.share) == [share])
  }
}
