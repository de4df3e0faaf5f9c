import Answers
import Console
import LessonContent
import Lessons
import Messages
import Typography

extension Exam {
  private typealias Row = CommandTable<Exam>.Row

  package static let table = CommandTable<Exam>(rows + Row.common) { line in
    let words: [String] = line.narrowed.split(separator: " ", maxSplits: 1).map(String.init)
    return words.first.map { ($0.lowercased(), words.count > 1 ? words[1].trimmed : "") }
  }

  private static let rows: [Row] = [
    Row("next", aliases: ["skip"], summary: Text("go to the next task", "进入下一题")) {
      $0.open(
        $0.current + 1,
        else: Message(
          "This is the last task. Type `tasks` to list them all, or `submit` to end the exam.",
          "这是最后一题。`tasks` 列出各题，`submit` 交卷。"))
    },
    Row("previous", summary: Text("go to the previous task", "回到上一题")) {
      $0.open($0.current - 1, else: Message("This is the first task.", "这是第一题。"))
    },
    Row(
      TutorCommand(
        "task",
        summary: Text(
          "task N: switch to a task; its cluster keeps its state", "task N：打开某题；集群保持你离开时的样子"))
    ) { exam, argument in
      let count: Int = exam.tasks.count
      exam.open(
        max(0, Numeral.integer(argument) ?? 0) - 1, .error,
        else: Message("`task` takes a number from 1 to \(count).", "`task` 后面写 1 到 \(count) 的数字。"))
    },
    Row(
      "tasks", aliases: ["progress"], summary: Text("list all tasks and their weights", "列出所有题目及分值")
    ) { $0.list() },
    Row(
      "flag", summary: Text("flag this task for review, or remove the flag", "标记本题，以便回头再看；再输入一次取消")
    ) { $0.toggleFlag() },
    Row("submit", summary: Text("end the exam and grade it", "交卷并评分")) { $0.askToEnd() },
    Row("objective", summary: Text("show the task again", "再次显示本题")) { $0.show() },
    Row(.language) { exam, argument in
      exam.changeLanguage(argument)
      exam.show()
    },
    Row("help", summary: Text("list these commands", "显示这些命令")) { $0.listCommands() },
    Row(.docs), Row(.ssh), Row(.sleep), Row(.view, driver: .view, isListed: false),
    Row(.ask, driver: .ask, isListed: false),
  ]

  private mutating func open(_ index: Int, _ style: Span.Style = .note, else message: Message) {
    if tasks.indices.contains(index) { open(index) } else { stage.say(style, message) }
  }

  private mutating func toggleFlag() {
    flagged[current].toggle()
    stage.say(
      .note, flagged[current] ? Text("Flagged.", "已标记。") : Text("No longer flagged.", "已取消标记。"))
  }

  /// If the line is a tutor command that exams do not offer, such as `hint`, says so and returns
  /// true.
  mutating func refuse(controlWord line: String) -> Bool {
    guard stage.console.shellPrompt == nil,
      let word = line == "answer" ? .solution : ControlWord.find(line)?.word,
      !stage.console.has(command: line) || word == .done
    else { return false }
    stage.say(.note, word.unavailable(in: .exam))
    return true
  }

  /// Asks a person to confirm the end of the exam; input from a file needs no confirmation.
  private mutating func askToEnd() {
    guard stage.isPaced, !isOutOfTime else { return end() }
    isConfirming = true
    let unseen = clusters.count { $0 == nil }
    stage.say(
      .note,
      Text(
        "End the exam now? Not opened: \(unseen), flagged: \(flagged.count { $0 }). (yes or no)",
        "现在交卷吗？未打开 \(unseen) 题，已标记 \(flagged.count { $0 }) 题。（yes 或 no）"))
  }

  /// Handles the reply to the question of `askToEnd`. Returns false if it is neither yes nor no.
  mutating func confirm(_ line: String) -> Bool {
    isConfirming = false
    switch line.isEmpty ? false : AnswerReader.confirmation(line) {
    case true?: end()
    case false?: stage.say(.note, Text("The exam continues.", "继续考试。"))
    case nil: return false
    }
    return true
  }

  private mutating func list() {
    for (index, task) in tasks.enumerated() {
      let mark = index == current ? ">" : " "
      let state: Text =
        if flagged[index] {
          Text("flagged", "已标记")
        } else if clusters[index] == nil {
          Text("", "")
        } else {
          Text("opened", "已打开")
        }
      let line =
        "\(mark) " + "\(index + 1)".padded(to: 2, alignment: .right) + "  "
        + "\(task.weight)".padded(to: 2, alignment: .right) + "  "
        + state[language].padded(to: 8) + "  "
        + (task.label == .none ? areas[index] : task.label)[language]
      stage.page { $0.verbatim(.text, line + "\n") }
    }
  }
}
