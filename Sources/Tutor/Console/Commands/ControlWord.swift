import Messages
import Scoring

/// A command that controls a lesson, a quiz, an interview or an exam, and that the learner can also
/// type as an English or Chinese phrase.
package enum ControlWord: String, CaseIterable, Sendable {
  case next, previous, hint, skip, done, solution, objective, progress, submit, tasks, task, flag
  case show, lang, help, quit, lessons, glossary, reset

  package var aliases: [String] {
    switch self {
    case .next:
      ["next question", "next task", "enter", "回车", "继续", "下一步", "下一题", "下一个", "下一道", "下题"]
    case .previous: ["prev", "previous question", "previous task", "上一步", "上一题", "上一个"]
    case .hint: ["hints", "a hint", "give me a hint", "提示", "给个提示", "给点提示", "提示一下"]
    case .skip:
      ["skip it", "skip this", "skip this one", "give up", "i give up", "跳过", "跳过这题", "跳过本题", "放弃"]
    case .done: ["i'm done", "完成", "完成了", "做完了", "检查"]
    case .solution: ["show answer", "show the answer", "解答", "看答案", "查看答案", "显示答案"]
    case .objective: ["题目", "看题", "重看题目", "目标"]
    case .progress: ["score", "进度", "得分"]
    case .submit: ["hand in", "交卷", "我要交卷", "提交"]
    case .tasks: ["题目列表", "所有题目", "列表"]
    case .task: []
    case .flag: ["标记", "标记本题"]
    case .show: ["show me", "演示"]
    case .lang: ["语言", "切换语言"]
    case .help: ["?", "--help", "帮助"]
    case .quit: ["bye", "退出"]
    case .lessons: ["课程"]
    case .glossary: ["术语"]
    case .reset: ["重置", "重新开始"]
    }
  }

  /// Matches a whole line, ignoring case, final punctuation and "please". Only `lang`, `task` and
  /// `glossary` take an argument, because an answer may begin with any of the other words.
  package static func find(_ line: String) -> (word: ControlWord, argument: String)? {
    var text = line.narrowed.trimmed.lowercased()
    if let word = named(text) { return (word, "") }
    while let last = text.last, ".!?~ 吧".contains(last) { text.removeLast() }
    for prefix in ["please ", "请"] where text.hasPrefix(prefix) { text.removeFirst(prefix.count) }
    for suffix in [", please", " please"] where text.hasSuffix(suffix) {
      text.removeLast(suffix.count)
    }
    if let word = named(text) { return (word, "") }
    // "第 N 题" means "task N".
    if text.hasPrefix("第"), text.hasSuffix("题"), text.count <= 7 {
      return (.task, String(text.dropFirst().dropLast()).trimmed)
    }
    let parts = text.split(separator: " ").map(String.init)
    guard parts.count == 2, let word = named(parts[0]), [.lang, .task, .glossary].contains(word)
    else { return nil }
    return (word, parts[1])
  }

  private static func named(_ text: String) -> ControlWord? {
    ControlWord(rawValue: text) ?? allCases.first { $0.aliases.contains(text) }
  }

  /// The message for a session type that does not support the command.
  package func unavailable(in mode: SessionMode) -> Text {
    switch (mode, self) {
    case (.exam, .hint), (.exam, .done), (.exam, .solution), (.exam, .show):
      Text(
        "There are no hints in an exam, and it is graded when you type submit. Type next for the next task.",
        "考试中没有提示，交卷（submit）后才评分。next 进入下一题。")
    case (.exam, _):
      Text(
        "\(rawValue) is not available in an exam. Type help to list the commands.",
        "考试中不能使用 \(rawValue)。输入 help 查看可用的命令。")
    case (.lesson, .submit):
      Text(
        "A lesson has nothing to submit. Type done to check a task, or quit to save and exit.",
        "课程不需要交卷。输入 done 检查任务，输入 quit 保存并退出。")
    case (.lesson, .tasks), (.lesson, .task):
      Text(
        "Type progress to list the steps, or visit STEP to return to one.",
        "输入 progress 列出各步，输入 visit 步骤 回到某一步。")
    case (_, .submit):
      Text(
        "Each answer is marked as you go, so there is nothing to submit. Type quit to stop here.",
        "每道题答完就会评分，不需要交卷。输入 quit 可以提前结束。")
    case (_, .previous), (_, .task), (_, .tasks), (_, .reset):
      Text(
        "Questions come one at a time here. Type objective to see this one again, or skip to move on.",
        "这里只能按顺序答题。输入 objective 重看本题，输入 skip 跳过。")
    case (_, .flag): Text("Only exam tasks can be flagged.", "只有考试中才能标记题目。")
    default:
      Text(
        "\(rawValue) does not apply here. Type help to list the commands.",
        "这里不能使用 \(rawValue)。输入 help 查看可用的命令。")
    }
  }
}
