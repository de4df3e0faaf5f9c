import CourseFormat
import Foundation
import Judging
import LessonContent
import LessonProofs
import Messages
import PracticeSessions
import Scoring
import Testing

/// Quiz, exam and review on questions of one kind each.
@Suite struct PracticeTests {
  let practice: Practice

  init() throws { practice = try Practice(SmallPractice.files()) }

  func quiz(_ ids: [String], _ language: Language = .english) throws -> Quiz {
    try Quiz(practice, asking: ids, seed: 7, on: PracticeContext(language: language))
  }

  @Test func theSmallPracticeIsProved() {
    let proof = PracticeProof.proof(SmallPractice.files(), seeds: 1...3)
    #expect(proof.holds, "\(proof.text)")
  }

  @Test func anotherSeedAnotherQuestion() throws {
    let texts = (1...12).map { seed in
      (try? practice.questions(["scaled"], seed: seed).first?.ask[.english]).map { "\($0)" } ?? ""
    }
    #expect(Set(texts).count > 2)
    #expect(texts[0] == "\(try practice.questions(["scaled"], seed: 1)[0].ask[.english])")
  }

  @Test func answersEarnWhatTheyAreWorth() throws {
    var quiz = try quiz(["scaled", "which-command", "order-of-birth", "pairs", "make-a-pod"])
    quiz.type("hint")
    // Looking is free, and a word that is no answer costs nothing.
    quiz.type("kubectl get pods")
    #expect(quiz.type("perhaps four or five").contains("Answer with a number"))
    let more = quiz.question.ask[.english].flatMap(\.inlines).map(\.words).joined()
      .split(whereSeparator: { !$0.isNumber }).last
    quiz.type("\(more ?? "") 个。")
    #expect(quiz.results.map(\.score) == [750])
    quiz.type("")
    quiz.type("skip")
    #expect(quiz.results.last?.wasSkipped == true)
    quiz.type("")
    // Reversed, nothing is in its order.
    #expect(quiz.results.count == 2)
    var other = quiz
    other.type("skip")
    let order = try #require(other.results.last?.right)
    var backwards = quiz
    backwards.type(order.split(separator: " ").reversed().joined(separator: " > "))
    #expect(backwards.results.last?.score == 0)
    quiz.type(order.uppercased())
    #expect(quiz.results.last?.score == 1_000)
    quiz.type("")
    var matched = quiz
    matched.type("skip")
    let pairs = try #require(matched.results.last?.right).split(separator: " ").map(String.init)
    quiz.type("1\(pairs[0])")
    #expect(quiz.results.last?.score == 333)
    quiz.type("")
    quiz.type("kubectl run web --image=nginx:nope")
    #expect(quiz.results.count == 4)
    quiz.type("skip")
    #expect(quiz.results.last?.score == 500)
    #expect(quiz.type("").contains("of 5 points"))
    #expect(quiz.isOver)
  }

  @Test func anOrderThatCannotBeComputedEarnsZero() throws {
    let questions = """
      format: 1
      lesson: small
      questions:
        - id: unlisted
          form: order
          ask: Order these.
          listing: echo none
          items: [{text: one, line: one}, {text: two, line: two}, {text: three, line: three}]
      """
    let files = ["practice.yaml": "format: 1\nquestions: [q.yaml]\n", "q.yaml": questions]
    let practice = try Practice(LessonFiles(isStrict: false) { files[$0] }, for: .quiz)
    var quiz = try Quiz(
      practice, asking: ["unlisted"], seed: 7, on: PracticeContext(language: .english))
    quiz.type("answer a b c")
    #expect(quiz.results.map(\.score) == [0])
  }

  @Test(arguments: [false, true]) func anExamReportsTimesAndDifferences(isWithheld: Bool) throws {
    var exam = try Exam(
      practice, setting: ["labelled", "second"], seed: 3, minutes: 10,
      on: PracticeContext(language: .english))
    exam.sessionSettings.withholdsSolutions = isWithheld
    var report = ""
    for (seconds, line) in [(5, "kubectl get pods"), (60, "next"), (135, "task 1"), (900, "ls")] {
      exam.setElapsedTime(to: Int64(seconds) * 1_000)
      report = exam.type(line)
    }
    let tasks = exam.tree.list("tasks")
    #expect(tasks.map { $0["seconds"]?.int } == [525, 75] && report.contains("Time spent: 1:15"))
    #expect(tasks.map { $0.list("differences").isEmpty } == [isWithheld, true])
    #expect(report.contains("expected") != isWithheld)
  }

  @Test func anExamIsJudgedByWhatIsLeft() throws {
    var exam = try Exam(
      practice, setting: ["labelled", "second"], seed: 3, minutes: 10,
      on: PracticeContext(language: .chinese)
    )
    #expect(exam.prompt.contains("1/2 0:10:00"))
    exam.setElapsedTime(to: 61_000)
    #expect(exam.prompt.contains("0:08:59"))
    for line in ["back", "why", "undo"] { #expect(exam.type(line).contains("教程")) }
    for line in exam.tasks[0].assignment.attempts[0].lines { exam.type(line) }
    exam.type("task 2")
    exam.type("flag")
    #expect(exam.type("tasks").contains("已标记"))
    exam.type("task 1")
    #expect(exam.type("kubectl get pods").contains("Running"))
    exam.type("submit")
    #expect(!exam.isOver)
    exam.type("是")
    #expect(exam.results?.map(\.share) == [750, 0])
    #expect(exam.share == 500)
    #expect(!exam.hasPassed)
  }

  /// An open shell, another default namespace and words of one's own do not change what was reached.
  @Test func anExamIsJudgedAtAFreshPrompt() throws {
    var exam = try Exam(
      practice, setting: ["labelled", "second"], seed: 3, minutes: 10,
      on: PracticeContext(language: .english)
    )
    for line in exam.tasks[0].assignment.solution {
      exam.type(line.replacingOccurrences(of: "kubectl", with: "k"))
    }
    exam.type("kubectl config set-context --current --namespace=kube-system")
    exam.type("alias kubectl=ls")
    exam.type("ssh node-1")
    #expect(exam.prompt.hasSuffix("root@node-1:~# "))
    #expect(exam.type("hint").contains("no hints"))
    exam.type("next")
    #expect(exam.prompt.contains("2/2"))
    #expect(exam.type("next").contains("last task"))
    exam.type("submit")
    exam.type("yes")
    #expect(exam.results?.map(\.share) == [1_000, 0])
  }

  /// A question without written hints gets hints that reveal its answer a piece at a time.
  @Test(arguments: [
    ("which-command", " is wrong."), ("order-of-birth", " comes first."), ("pairs", "1 goes with "),
    ("make-a-pod", "kubectl run web"),
  ])
  func everyQuestionHasAHint(_ id: String, _ words: String) throws {
    var quiz = try quiz([id])
    #expect(quiz.type("hint").contains(words))
    #expect(quiz.type("hint").isEmpty == false)
    quiz.type("skip")
    #expect(quiz.results.count == 1)
  }

  /// A change of one line, and the message that it gives.
  @Test(arguments: [
    (
      "    form: number", "    form: nunber",
      "questions.yaml:9: questions[0].form: unsupported value nunber"
    ),
    ("<more>?\"", "<mroe>?\"", "questions.yaml:10: questions[0].ask.en: undefined variable <mroe>"),
    ("    reach: [{count: pods, equals: 0}]\n", "", "missing required field reach"),
    ("      - {text: Pod, event: {does: creates, kind: pod}}\n", "", "expected 3 to 8 items"),
    (
      "    source: https://kubernetes.io/docs/concepts/architecture/\n", "",
      "pairs: an answer that is not computed needs a source"
    ),
    ("{count: pods, equals: 0}", "{count: pods, atMost: 9}", "one correct choice, found 3"),
    ("earns: 50", "earns: 30", "scores 50%, but earns expects 30%"),
    (
      "      - answer: <copies>\n", "      - answer: <more>\n",
      "is listed in wrong, but it is correct"
    ),
    ("kubectl run web --image=nginx:1.27", "kubectl get pods", "solution fails \"It is there"),
    ("那是之前的数目。", "那是之前的数目!", "remove the exclamation mark"),
  ])
  func problemsAreNamed(_ old: String, _ new: String, _ message: String) throws {
    let place = try #require(SmallPractice.questions.range(of: old))
    let before = SmallPractice.questions[..<place.lowerBound]
    let question = try #require(before.matches(of: /\n  - id: (\S+)/).last).1
    let changed = SmallPractice.questions.replacingOccurrences(of: old, with: new)
    let proof = PracticeProof.proof(
      SmallPractice.files(["small/questions.yaml": changed]), seeds: [1], only: [String(question)])
    #expect(proof.text.contains(message), "\(proof.text)")
    #expect(proof.text.contains("lessons/small/questions.yaml:"))
  }

  /// The factors that the formula of 1990 gives for the qualities 5 to 3, and intervals of 1, 6 and then times the factor.
  @Test func repetitionIsSM2() {
    var changes: [Int] = []
    for quality in [5, 4, 3, 2, 1, 0] {
      var item = Repetition()
      item.record(quality: quality)
      changes.append(item.easiness)
      #expect(item.interval == 1)
    }
    #expect(changes == [260, 250, 236, 250, 250, 250])
    var item = Repetition()
    var intervals: [Int] = []
    for quality in [4, 4, 4, 4, 4, 2, 4, 4] {
      item.record(quality: quality)
      intervals.append(item.interval)
    }
    #expect(intervals == [1, 6, 15, 38, 95, 1, 6, 15])
    for _ in 0..<50 { item.record(quality: 3) }
    #expect(item.easiness == 130)
  }

  @Test func anEarlyAnswerKeepsTheSchedule() {
    var memory = ReviewSchedule()
    for _ in 0..<5 { memory.record("pairs", score: 1_000, on: 100) }
    #expect(memory.nextDue(among: ["pairs"]) == 101)
    for day in [101, 103, 106] { memory.record("pairs", score: 1_000, on: day) }
    #expect(memory.nextDue(among: ["pairs"]) == 107)
    memory.record("pairs", score: 0, on: 106)
    #expect(memory.due(on: 106) == ["pairs"])
  }

  @Test func whatWasMissedComesBack() throws {
    var memory = ReviewSchedule()
    memory.record("pairs", score: 1_000, on: 100)
    memory.record("scaled", score: 0, on: 100)
    #expect(memory.due(on: 100) == ["scaled"])
    #expect(
      practice.choose(count: 9, seed: 1, memory: memory, today: 100, onlyDue: true) == ["scaled"])
    // Known at the second try of the same day: it rests until tomorrow.
    memory.record("scaled", score: 1_000, on: 100)
    #expect(memory.due(on: 100) == [])
    #expect(memory.due(on: 101) == ["pairs", "scaled"])
    let all = try #require(practice.choose(count: 9, seed: 1, memory: memory, today: 100))
    #expect(all.suffix(2).sorted() == ["pairs", "scaled"])
    #expect(ReviewSchedule(memory.text) == memory)
    #expect(ReviewSchedule(String(memory.text.dropLast(4))) == nil)
  }
}
