import Answers
import Cluster
import Console
import Judging
import LessonContent
import Lessons
import Messages
import Why

/// A quiz's commands, and how a line is told apart from an answer.
///
/// A `ControlWord` is a word such as `skip` that has a meaning in every kind of session. `stage`
/// holds the console and the output; `stage.pending` is non-nil until the question's world is built.
/// `beginning` is the console as the question began.
extension Quiz {
  private typealias Row = CommandTable<Quiz>.Row

  /// A colon may also separate the argument: `answer：b`.
  package static let table = CommandTable<Quiz>(rows + Row.course + Row.common) {
    let line: String = $0.narrowed
    let word: Substring = line.prefix { $0 != " " && $0 != ":" }
    return (word.lowercased(), String(line.dropFirst(word.count).drop { $0 == " " || $0 == ":" }))
  }

  private static let rows: [Row] = [
    Row(
      "answer",
      summary: Text(
        "answer ANSWER: submit an answer (usually ANSWER is enough)", "answer 答案：你的回答；多数时候直接写答案即可"),
      arguments: .answers
    ) { $0.stage.say(.note, Text("There is no question to answer here.", "这里没有提问。")) },
    Row("hint", summary: Text("show a hint; each costs a quarter of the points", "提示；每条扣四分之一的分数")) {
      $0.hint()
    },
    Row(
      "skip", aliases: ["next", "solution"],
      summary: Text("skip the question and show the answer", "跳过；会显示答案")
    ) { $0.skip() },
    Row("done", summary: Text("check a hands-on task and show what is missing", "检查还缺什么（操作题）")) {
      $0.done()
    },
    Row("objective", summary: Text("show the question again", "再次显示题目")) { $0.ask() },
    Row(.progress, driver: .progress) { quiz, _ in quiz.showProgress() },
    Row(.language) { quiz, argument in
      quiz.changeLanguage(argument)
      quiz.ask()
    },
    Row("help", summary: Text("list these commands", "显示这些命令")) { $0.help() },
  ]

  /// True for the quiz's own commands and for every control word.
  static func isCommand(_ line: String) -> Bool {
    table.find(line) != nil || ControlWord.find(line) != nil
  }

  package func reader(for line: String) -> AnswerReader? {
    guard var reader = openReader, case .question(let question) = question.content else {
      return nil
    }
    // Computing the correct answer runs the experiment, so skip it if the line is a command with
    // arguments.
    let words = line.split(separator: " ").map(String.init)
    if question.form == .word || question.form == .list, ControlWord.find(line) == nil,
      words.count == 1 || !stage.console.has(command: words.first ?? "")
    {
      let right: [String] = question.right(in: beginning)
      reader.candidates += right
      reader.subject?.equivalents += right
    }
    return reader
  }

  package func reading(_ line: String, by reader: AnswerReader) -> AnswerReader.Reading {
    if let words = importedAnswer(line) { return .answer(words) }
    if let (word, _) = ControlWord.find(line) {
      // `reset` and `flag` can be answers too, but asking for a hint or skipping always works.
      guard ![.hint, .skip, .help].contains(word) else { return .none }
      let phrase = Phrase(line)
      return (reader.candidate(equalTo: phrase) ?? reader.letter(quotedBy: phrase))
        .map { .answer([$0]) } ?? .none
    }
    return reader.read(line: line, on: stage.console, verbs: Self.table.actionNames.contains)
  }

  package func answer(in line: String) -> [String]? { reading(line.trimmed).words }

  func asksForCommand(_ question: Question) -> Bool {
    self.question.reader(for: question, in: language).asksForCommand {
      stage.console.has(command: $0)
    }
  }

  private mutating func showProgress() {
    stage.say(
      .text,
      Text(
        "\(results.count) of \(chosen.count) answered, \(points(score)) points.",
        "已答 \(results.count)/\(chosen.count) 题，得 \(points(score)) 分。"))
  }

  mutating func hint() {
    guard phase == .asking else {
      return stage.say(.note, Text("Press Enter to continue.", "按回车继续。"))
    }
    if let offer = offerToWait() { return stage.say(.hint, offer) }
    explainFailure()
    showNextHint()
  }

  /// Shows a mistake in the last command of a task. Faults in the world are for the learner to find.
  private mutating func explainFailure() {
    guard isTask, !stage.isHeadless, stage.pending == nil,
      let cause = stage.console.snapshot.answerToLastFailure,
      cause.chain.allSatisfy({ $0.subject == .command })
    else { return }
    stage.page { $0.show(cause: cause) }
  }

  mutating func showNextHint() {
    if hints < question.hints.count {
      hints += 1
      return stage.show(question.hints[hints - 1])
    }
    // After the author's hints come generated ones. A fourth hint would leave no points to earn.
    guard hints < 3, let clue = clue(hints - question.hints.count) else {
      if stage.withholdsSolutions { return stage.say(.hint, .noMoreHints) }
      let hasWorld = question.world != nil
      return stage.say(
        .hint,
        hasWorld
          ? Message(
            "There is no further hint. Any command works here, if you want to look.",
            "没有更多提示了。想看看的话，任何命令都可以用。")
          : Message("There is no further hint. `skip` shows the answer.", "没有更多提示了。`skip` 可以查看答案。"))
    }
    hints += 1
    stage.say(.hint, clue)
  }

  mutating func skip() {
    guard phase == .asking else { return nextQuestion() }
    guard case .task(let task) = question.content else { return gradeAnswer(nil) }
    // A skipped task earns the marks reached so far, including a repair that only needs time.
    if let seconds = neededWait { stage.run("sleep \(seconds)") }
    finishTask(task, guarded(task.judged(in: stage.console), of: task))
  }

  private mutating func done() {
    guard phase == .asking, case .task(let task) = question.content else {
      return stage.say(.note, Text("There is no task to check here.", "这里没有需要检查的任务。"))
    }
    let judgment: Judgment = guarded(task.judged(in: stage.console), of: task)
    if judgment.limitation != nil, !judgment.hasFailedGoal { return finishTask(task, judgment) }
    stage.list(task, judgment)
    if !stage.isHeadless, let offer = offerToWait() {
      return stage.say(.hint, offer)
    }
    explainFailure()
  }

  private mutating func help() {
    listCommands()
    if stage.withholdsSolutions { stage.say(.note, .solutionsWithheld) }
    stage.say(
      .note,
      Text(
        "You can also run any command on the simulated cluster.",
        "其他命令也都可以用：眼前是一个真实的集群模型。"))
  }
}
