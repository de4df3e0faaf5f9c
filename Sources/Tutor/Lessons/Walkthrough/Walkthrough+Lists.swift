import Console
import Resources
import Typography

/// A lesson's help and lists: about itself, the course and its words.
extension Walkthrough {
  /// The words that one needs at first.
  mutating func help() {
    let rows: [(String, Text)] = [
      ("Enter", Text("continue the lesson", "继续课程")),
      ("previous", Text("show the previous pause", "回看上一个暂停处")),
      ("hint", Text("show a hint; a new one may cost a point", "给出提示；新提示可能扣一分")),
      ("skip", Text("skip this step and show the answer", "不作答，直接看答案并继续")),
      ("map", Text("draw the current state", "画出当前状态")),
      ("view", ViewHelp.summary),
      ("changes", Text("list what the last command changed", "列出上一条命令带来的变化")),
      ("rewind, forward", Text("go back or advance by one change", "后退或前进一个变化")),
      ("why", Text("explain what caused a change, as in why pod/web", "说明原因，例如 why pod/web")),
      ("undo", Text("undo the last command that changed something", "撤销你最近一行有改动的命令")),
      (
        "glossary",
        Text("look up a term; basics introduces the first four", "术语解释；basics 介绍最基本的四个词")
      ),
      ("quit", Text("save your progress and exit", "结束；进度会保留")),
    ]
    say(
      .text,
      Text(
        "Type an answer, or any command as you would on a real system. Read-only commands change nothing. Tutor commands:",
        "直接输入答案，或像在真实环境中一样输入任何命令。查看不会改变什么。此外还有："))
    list(rows)
    say(.note, Text("(Type help all for the full list.)", "（help all 列出全部命令。）"))
  }

  /// Every word of a lesson; the prompt's own follow.
  mutating func helpAll() {
    say(.text, Text("Lesson commands:", "课程命令："))
    list(LessonVerbs.own.map { ($0.names.joined(separator: ", "), $0.summary) })
    say(.text, Text("General commands:", "通用命令："))
  }

  private mutating func list(_ rows: [(String, Text)]) {
    let lines = Definitions.lines(rows.map { ($0.0, $0.1[language]) }, width: console.columns)
    page { $0.verbatim(.text, lines.map { $0 + "\n" }.joined()) }
  }

  mutating func explain(verb name: String) {
    guard let verb = LessonVerbs.all.first(where: { $0.names.contains(name) }) else { return }
    say(.text, verb.summary)
  }

  mutating func showProgress() {
    let text = lesson.text(in: language)
    var lines = ""
    for (number, result) in score.steps.enumerated() {
      let mark = number == index && !isComplete ? ">" : " "
      let state = stateWord(result, isReached: number <= index)[language]
      let points = result.possible > 0 ? "\(result.points)/\(result.possible)" : ""
      let title = text.step(result.id)?.title ?? result.id
      let head =
        "\(mark) " + "\(number + 1)".padded(to: 2, alignment: .right) + "  "
        + state.padded(to: 9) + points.padded(to: 5)
      lines += title.hanging(behind: head, width: console.columns)
    }
    page { $0.verbatim(.text, lines) }
    say(
      .text,
      Text("\(score.points) of \(score.possible) points.", "\(score.points)/\(score.possible) 分。"))
  }

  private func stateWord(_ result: StepResult, isReached: Bool) -> Text {
    switch result.state {
    case .open: isReached ? Text("current", "进行中") : Text("-", "-")
    case .right where result.kind == .question && result.points < result.possible:
      Text("retried", "重答")
    case .right where result.kind == .task: Text("solved", "完成")
    case .right: result.possible > 0 ? Text("correct", "正确") : Text("done", "完成")
    case .wrong: result.isSurprise ? Text("guessed", "已预测") : Text("missed", "未答对")
    case .skipped: Text("skipped", "跳过")
    }
  }

  /// The list with what a transcript knows of the learner's progress, which is no other lesson's score.
  mutating func showLessons() {
    let progress: [(String, CourseList.Progress)] = completed.map {
      ($0, CourseList.Progress(.passed))
    }
    let lines: String = lessonList(Dictionary(progress) { first, _ in first })
    page { $0.verbatim(.text, lines) }
  }

  /// True when the line would list the lessons.
  package func asksForLessons(_ line: String) -> Bool {
    guard let (name, argument) = LessonVerbs.find(line.trimmed) else { return false }
    return (name == "lessons" || name == "open" && argument.isEmpty) && confirmation == nil
      && console.shellPrompt == nil && answer(in: line) == nil
  }

  package func lessonList(_ saved: [String: CourseList.Progress]) -> String {
    guard let course else { return lesson.id + "\n" }
    var progress: [String: CourseList.Progress] = saved
    if progress[lesson.id] == nil {
      progress[lesson.id] = CourseList.Progress(
        hasPassed ? .passed : isComplete ? .notPassed : .started,
        score: (keptScore.points, score.possible))
    }
    let advice: Text = Text(
      "To start a lesson, type open and its name or number.", "输入 open 加课程名或编号即可开始一课。")
    return CourseList(course, progress: progress, current: lesson.id)
      .text(language, columns: console.columns)
      + advice[language].hanging(behind: "", width: console.columns)
  }

  /// Names the prerequisites that the learner has not passed; nil if there are none.
  package var prerequisiteAdvice: Text? {
    let missing = lesson.needs.filter { !completed.contains($0) }
    guard let first = missing.first else { return nil }
    return Text(
      "(This lesson builds on \(missing.joined(separator: ", ", last: " and ")), which you haven't completed. To start there, type open \(first).)",
      "（本课的先修课程 \(missing.joined(separator: "、")) 尚未完成。可输入 open \(first) 先去学习。）")
  }

  mutating func explainTerm(_ word: String) {
    let language = language
    let found = word.isEmpty ? [] : glossary.find(word)
    guard !found.isEmpty else {
      if !word.isEmpty {
        refuse(Text("The glossary has no entry for \(word).", "术语表中没有 \(word)。"))
      }
      return say(
        .text,
        Text(
          "Terms: \(glossary.names(in: language)).", "收录的术语：\(glossary.names(in: language))。"))
    }
    for term in found.prefix(5) {
      page { page in
        page.say(.emphasis, term.heading(in: language))
        page.say(.text, term.meaning[language])
      }
    }
  }

  /// Words that may stand where a line ends: verbs, what a verb takes, and what the console knows.
  package mutating func completions(
    _ line: String, cursor: Int
  ) -> [(text: String, summary: String)] {
    let before = String(decoding: Array(line.utf8.prefix(cursor)), as: UTF8.self)
    let words = before.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    let last = words.last ?? ""
    if words.count > 1, let own = arguments(of: words[0]) {
      return own.filter { $0.text.hasPrefix(last) }
    }
    let others = console.completions(line, cursor: cursor)
    guard words.count <= 1 else { return others }
    let verbs = LessonVerbs.all.flatMap { verb in
      verb.names.map { (text: $0, summary: verb.summary[language]) }
    }
    return verbs.filter { $0.text.hasPrefix(last) } + others
  }

  /// The possible arguments of a lesson verb; nil for other words.
  private func arguments(of verb: String) -> [(text: String, summary: String)]? {
    switch verb {
    case "answer": answers
    case "open", "lesson": course?.present.map { ($0.id, $0.title[language]) } ?? []
    case "glossary": glossary.terms.map { ($0.id, $0.name[language]) }
    case "lang": Language.allCases.map { ($0.rawValue, "") }
    default: nil
    }
  }

  private var answers: [(text: String, summary: String)] {
    isAsking ? choices.map { ($0, "") } : []
  }
}
