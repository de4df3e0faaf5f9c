import Answers
import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Markdown
import Messages
import Resources
import Scoring
import Typography

/// A sequence of questions and hands-on tasks. Each can have its own world, in which the learner
/// may run commands before answering.
///
/// The extensions ask and grade questions (`+Answers`, `+Imported`), run the quiz's commands
/// (`+Commands`), generate hints (`+Clues`, `+Waiting`) and describe the prompt (`+Prompt`).
package struct Quiz: StagedSession {
  /// `over` means that the current question is answered, and `complete` that the quiz is finished.
  enum Phase: Hashable, Sendable { case asking, over, complete }

  /// The result of a question.
  package struct Result: Hashable, Sendable {
    package let id: String
    package let lesson: String
    package let form: String
    package var answer: String
    /// The correct answer, or a task's solution.
    package var right: String
    package var hints: Int
    package var wasSkipped: Bool
    /// In thousandths of a point.
    package var score: Int
    /// In a task, the indexes of the marks that were not earned.
    package internal(set) var missedMarks: [Int] = []
    /// The unsimulated feature that left a task unchecked.
    var reason: String?

    package var item: ScoredItem {
      var item = ScoredItem(id: id, kind: form == "task" ? "task" : "question", maximum: 1_000)
      item.outcome = if score == 1_000 { .passed } else if wasSkipped { .skipped } else { .failed }
      if reason != nil {
        item.outcome = .unchecked
        item.reason = reason
      }
      item.attempts = wasSkipped ? 0 : 1
      item.hints = hints
      item.score = score
      if !answer.isEmpty { item.answer = answer }
      item.truth = right
      return item
    }
  }

  package let practice: Practice
  package let seed: UInt64
  /// The IDs of the questions, in the order in which they are asked.
  package let chosen: [String]
  package var stage: PracticeContext
  package internal(set) var results: [Result] = []
  @Shared package internal(set) var question: QuizQuestion
  var phase = Phase.asking {
    didSet { stage.hideCauses(phase == .asking || stage.withholdsSolutions) }
  }
  /// The number of hints shown for the current question.
  var hints = 0
  /// The guards that failed after the last command, although every mark was earned.
  var violations: [GuardViolation] = []
  var stoppedClock = StoppedClock()
  /// The course whose lessons the results point to; nil for imported questions.
  package var course: Course?
  /// The stage as it was when the question was asked.
  @Shared private var initialStage: PracticeContext
  /// In an assignment, the pass mark that the scorecard shows.
  package var passMark: PassMark?
  /// What the current question has printed, for its row of the scorecard.
  var recap: [Span] = []
  private var rows: [Scorecard] = []

  /// The world as it was when the question was asked.
  var beginning: Console { initialStage.console }

  package init(
    _ practice: Practice, asking chosen: [String], seed: UInt64, on stage: PracticeContext
  )
    throws(LessonProblem)
  {
    guard let first = chosen.first, let template = practice.question(first) else {
      throw LessonProblem(
        practice.files.root, nil,
        chosen.first.map { "unknown question \($0)" } ?? "no questions found")
    }
    self.practice = practice
    self.seed = seed
    self.chosen = chosen
    self.stage = stage
    question = try QuizQuestion(template, seed: seed)
    initialStage = stage
    begin()
  }

  package var mode: SessionMode { .quiz }
  package var itemIndex: Int { results.count - (phase == .asking ? 0 : 1) }
  package var quizQuestion: QuizQuestion? { question }
  package var isOver: Bool { phase == .complete }
  package var isComplete: Bool { phase == .complete }
  package var isFinished: Bool { results.count == chosen.count }
  package var score: Int { results.reduce(0) { $0 + $1.score } }
  package var possible: Int { chosen.count * 1_000 }

  package var items: [ScoredItem] {
    results.map(\.item)
      + chosen.dropFirst(results.count).map { ScoredItem(id: $0, kind: "question", maximum: 1_000) }
  }

  package var prompt: String {
    let number = results.count + (phase == .asking ? 1 : 0)
    let prefix = Text("quiz", "测验")[language] + " \(number)/\(chosen.count)"
    if let shell = stage.foreground.promptElsewhere { return prefix + " " + shell }
    guard phase == .asking, !isTask else { return prefix + " > " }
    return prefix + Text(" answer? ", " 答案？ ")[language]
  }

  package func isWhole(_ line: String) -> Bool {
    reading(line) != .none || Self.isCommand(line) || stage.console.isWhole(line)
  }

  package func wouldRejectAnswer(_ line: String) -> Bool {
    phase == .asking && !isTask && answer(in: line) == nil
  }

  /// Shows a returning learner where they are.
  package mutating func welcomeBack() {
    if phase == .asking { return ask() }
    stage.say(.note, Message("(Press Enter to continue.)", "（按回车继续。）", role: .terminalOnly))
  }

  // MARK: Questions

  var isTask: Bool { if case .task = question.content { true } else { false } }

  /// Sets up the current question's world, and asks the question.
  mutating func begin() {
    if let world = question.world {
      stage.replaceWorld(
        DeferredConsole { [seed, language] in world.console(seed: seed, language) })
    } else if results.isEmpty, question.release != .defaultRelease {
      var setup: WorldSetup = Worlds.named("single") ?? WorldSetup()
      setup.use(question.release)
      stage.replaceWorld(DeferredConsole { [setup] in Console(setup) })
    }
    initialStage = stage
    hints = 0
    violations = []
    stoppedClock = StoppedClock()
    phase = .asking
    ask()
  }

  /// Moves to the next question, or finishes the quiz after the last one.
  mutating func nextQuestion() {
    let row = Scorecard(
      id: question.id, title: wording, score: results.last?.score ?? 0, maximum: 1_000,
      details: recap)
    rows.append(stage.linking(row, to: missedLinks(of: row.id), in: course))
    guard results.count < chosen.count else { return finish() }
    let id = chosen[results.count]
    do throws(LessonProblem) {
      guard let template = practice.question(id) else {
        throw LessonProblem(practice.files.root, nil, "unknown question \(id)")
      }
      question = try QuizQuestion(template, seed: seed)
    } catch {
      phase = .complete
      return stage.say(.error, Text(error.description, error.description))
    }
    stage.blank()
    begin()
  }

  mutating func finish() {
    phase = .complete
    var rows: [Scorecard] = rows
    for index in rows.indices where stage.withholdsSolutions { rows[index].details = [] }
    let right = results.count { $0.score == 1_000 }
    let missed: [Scorecard] = rows.filter { $0.score < 1_000 }
    let card = Scorecard(
      score: score, maximum: possible, passMark: passMark?.percent,
      hasPassed: passMark?.isReached(by: score, of: possible), rows: rows)
    stage.blank()
    let start: Int = stage.output.count
    defer { stage.output.mark(from: start, as: .scorecard(.quiz, card)) }
    stage.say(
      .emphasis,
      Text(
        "\(right) of \(results.count) fully correct; \(points(score)) of \(results.count) points.",
        "完全答对 \(right)/\(results.count) 题，得分 \(points(score))/\(results.count)。"))
    for row in missed {
      stage.blank()
      let values = stage.values(for: .empty)
      stage.page { $0.item("  " + points(row.score).padded(to: 6), row.title, values, .text) }
      stage.recommend(missedLinks(of: row.id), in: course, indent: 8)
    }
    guard !missed.isEmpty, course != nil else { return }
    stage.blank()
    if stage.withholdsSolutions { return stage.say(.note, .solutionsWithheld) }
    stage.say(
      .note,
      Message(
        "Run \(unbroken: "kubestep review") to repeat the questions that are due.",
        "运行 \(unbroken: "kubestep review") 可以复习到期的题。")
    )
  }

  private func missedLinks(of id: String) -> [StudyLink] {
    guard course != nil, let result = results.last(where: { $0.id == id }), result.score < 1_000
    else { return [] }
    return practice.question(id)?.links.missing(result.missedMarks) ?? []
  }

  /// The question's text as one paragraph, without its listings.
  private var wording: [Inline] {
    var stage = initialStage
    stage.sessionSettings = self.stage.sessionSettings
    let values = stage.values(for: question.ask)
    let space: [Inline] = language == .english ? [.text(" ")] : []
    return Array(
      question.ask[language].map(\.inlines).filter { !$0.isEmpty }.map(values.filled)
        .joined(separator: space))
  }

  // MARK: Lines

  package mutating func submit(answer: SessionInput.Answer) { gradeAnswer(answer.words) }

  package mutating func submit(_ line: String) {
    let line = line.trimmed
    if stage.advancesTrace(line) || stage.isBusy { return stage.begin(line) }
    switch phase {
    case .complete: return
    case .asking where line.isEmpty: return remind()
    case .over where line.isEmpty || ["next", "n"].contains(line.narrowed): return nextQuestion()
    case .asking:
      switch reading(line) {
      case .answer(let words), .reworded(let words): return gradeAnswer(words)
      case .invalid: return askAgain(after: line)
      case .none: break
      }
    case .over: break
    }
    if let found = Self.table.find(line) { return found.run(&self, found.argument) }
    if let word = ControlWord.find(line)?.word {
      return stage.say(.note, word.unavailable(in: mode))
    }
    if phase == .asking, !isTask, isProse(line) { return askAgain(after: line) }
    stage.begin(line)
  }

  /// True if the line is prose rather than a command, and so probably an answer in the wrong form.
  private func isProse(_ line: String) -> Bool {
    guard let word = line.split(separator: " ").first,
      !line.contains(where: { "|&;<>$`=(){}\n".contains($0) })
    else { return false }
    return !stage.console.knows(command: String(word))
  }

  /// Ends the task if the requested state has been reached.
  package mutating func judge(after line: String) {
    guard phase == .asking, case .task(let task) = question.content else { return }
    var judgment: Judgment = task.judged(in: stage.console)
    if judgment.isSolved { judgment = guarded(judgment, of: task) }
    if judgment.isSolved { return finishTask(task, judgment) }
    if !judgment.violations.isEmpty, judgment.violations.map(\.kind) != violations.map(\.kind) {
      stage.list(task, judgment)
    }
    violations = judgment.violations
    mentionStoppedClock(after: line)
  }
}
