import CourseFormat
import LessonContent
import PracticeSessions
import Testing

@Suite struct LenientJudgingTests {
  private let stage = PracticeContext(language: .english)

  @Test func aQualifiedAnswerIsAskedAgain() throws {
    let practice = try Practice(SmallLesson.course, for: .quiz)
    var quiz = try Quiz(practice, asking: ["hpa-unknown"], seed: 7, on: stage)
    quiz.type("too many HTTP requests")
    #expect(quiz.results.isEmpty)
  }

  @Test func aWarningBesideTheOutputIsIgnored() throws {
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
    let practice = try Practice(LessonFiles(isStrict: false) { files[$0] }, for: .exam)
    var exam = try Exam(practice, setting: ["warned"], seed: 1, minutes: 10, on: stage)
    for line in ["echo 5 > count", "submit", "yes"] where !exam.isOver { exam.type(line) }
    #expect(exam.results?.map(\.share) == [1_000])
  }
}
