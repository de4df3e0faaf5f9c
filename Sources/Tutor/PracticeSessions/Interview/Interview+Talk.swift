import Console
import LessonContent
import Lessons
import Messages
import Scoring

/// A mock interview's commands, and the flow from one question to the next.
///
/// A question goes through these phases: `asking` (the learner's own answer), `choosing` and
/// `reviewing` (multiple-choice follow-ups and their answers), `ticking` (selecting the key points
/// covered), `following` (an unscored follow-up) and `over`. Unless `asksFollowUpsFirst`, `ticking`
/// precedes `choosing`. `stage` holds the console and the output.
extension Interview {
  private typealias Row = CommandTable<Interview>.Row

  /// The interview's commands. Any line that is not a control word is treated as an answer.
  package static let table = CommandTable<Interview>(rows + Row.course + Row.common)

  private static let rows: [Row] = [
    Row(
      "show", summary: Text("show me: open a cluster that demonstrates the answer", "演示：打开能看到答案的集群")
    ) { $0.demonstrate() },
    Row("hint", summary: Text("show a hint for your answer", "给出回答的提示")) { $0.hint() },
    Row(
      "solution", aliases: ["done"],
      summary: Text("move on to the answer", "不作答，继续查看答案")
    ) {
      if $0.phase == .ticking { return $0.listPoints() }
      if $0.phase == .choosing { return $0.choose(nil) }
      if $0.phase != .over { $0.submit("") }
    },
    Row("skip", aliases: ["next"], summary: Text("go to the next question", "跳到下一题")) {
      if $0.phase == .choosing { return $0.choose(nil) }
      if $0.phase == .reviewing { return $0.showSampleAnswer() }
      $0.closeQuestion()
      $0.nextQuestion()
    },
    Row("submit", summary: Text("end the interview and list the weak questions", "结束面试，列出薄弱的题目")) {
      if $0.phase != .asking { $0.closeQuestion() }
      $0.finish()
    },
    Row("objective", summary: Text("show the question again", "再次显示问题")) { $0.ask() },
    Row(.language) { interview, argument in
      let other: Language = interview.language == .english ? .chinese : .english
      interview.changeLanguage(argument.isEmpty ? other.rawValue : argument)
      interview.ask()
    },
    Row("help", summary: Text("list these commands", "显示这些命令")) { $0.listCommands() },
    Row(.progress, driver: .progress),
  ]

  /// Returns the control word, such as `skip`, that the line consists of.
  func controlWord(in line: String) -> (word: ControlWord, argument: String)? {
    guard !stage.console.isElsewhere, let found = ControlWord.find(line) else { return nil }
    // At the self-assessment prompt, 第2题 ("question 2") more likely means key point 2 than a jump.
    return phase == .ticking && found.word == .task ? nil : found
  }

  mutating func perform(_ word: ControlWord, _ argument: String) {
    guard phase != .complete else { return }
    guard let action = Self.table.row(named: word.rawValue)?.action else {
      return stage.say(.note, word.unavailable(in: mode))
    }
    action(&self, argument)
  }

  /// Records the question that is being left, and skips its follow-ups.
  private mutating func closeQuestion() {
    guard awaitsResult else {
      if asksFollowUpsFirst, results.last?.isScored == false {
        results[results.count - 1].covered = []
      }
      return
    }
    results.append(
      Result(
        id: question.id, covered: [],
        count: question.points.count,
        replies: followUps[results.count].map { _ in nil }))
  }

  private mutating func hint() {
    guard phase != .choosing else {
      return stage.say(
        .note,
        Message(
          "Follow-ups have no hints. Take a guess, or type `skip`.", "追问没有提示。可以猜一个，也可以输入 `skip` 跳过。"
        )
      )
    }
    guard phase == .asking, let first = question.points.first else {
      return stage.say(.note, Text("Hints come before you answer.", "回答之前才有提示。"))
    }
    let count = question.points.count
    if asksFollowUpsFirst, !question.followUps.isEmpty {
      return stage.say(
        .note,
        Text(
          "A good answer covers \(count) points, which you'll see after the follow-ups. Say what you know; this part isn't scored.",
          "完整的回答有 \(count) 个要点，答完追问后会列出。先说说你知道的，这部分不计分。"))
    }
    stage.say(
      .note,
      Text("A good answer covers \(count) points. The first:", "完整的回答有 \(count) 个要点，第一个是："))
    stage.item("  1  ", first.text)
  }

  // MARK: The question

  private static let questionTitle = Text("Question", "面试官问")

  package var heading: Heading? {
    phase == .complete ? nil : Heading(number: itemIndex + 1, title: Self.questionTitle[language])
  }

  mutating func ask() {
    let number = min(phase == .asking ? results.count + 1 : max(1, results.count), questions.count)
    let count = questions.count
    stage.page {
      $0.rule(
        lesson: Text("interview", "面试")[$0.language], step: number, of: count,
        title: Self.questionTitle[$0.language])
    }
    stage.show(question.ask)
    if phase == .ticking { listPoints() }
    if phase == .reviewing { explainFollowUps() }
    showFollowUp()
    guard phase == .asking else { return }
    stage.say(
      .note,
      Message(
        "(Type your answer; end a line with \\ to add another. Or say it aloud in about 30 seconds, then press Enter.)",
        "（输入回答，行尾加 \\ 可以换行。也可以用半分钟口头回答，再按回车。）", role: .instruction))
  }

  /// Asks the question's open-ended follow-up, which is not scored.
  mutating func askOpenFollowUp() {
    phase = .following
    showClaims()
    stage.blank()
    stage.say(
      .emphasis,
      marking == .followUps
        ? Text("An interviewer may also ask (not marked):", "面试官还可能问（不计分）：")
        : Text("A common follow-up:", "面试官常接着问："))
    stage.show(question.next.ask)
    if marking == .followUps, !stage.isPaced {
      stage.show(question.next.answer)
      return nextQuestion()
    }
    stage.say(.note, Message("(Press Enter for the answer.)", "（按回车看答案。）", role: .instruction))
  }

  /// Shows common claims about the topic, from `claims.yaml`, each with a verdict and a better
  /// wording.
  private mutating func showClaims() {
    let found = question.claims.compactMap { id in claims.first { $0.id == id } }
    guard !found.isEmpty else { return }
    stage.blank()
    stage.say(.text, Text("You may also hear these claims:", "你可能还会听到这些说法："))
    for claim in found {
      let words = language == .english ? claim.english : claim.words
      let verdict =
        switch claim.verdict {
        case .right: Text("Right.", "正确。")
        case .outdated: Text("Outdated.", "已过时。")
        case .wrong: Text("Wrong.", "不对。")
        }
      let better = Text(
        verdict.english + " " + claim.correction.english, verdict.chinese + claim.correction.chinese
      )[
        language]
      stage.page { page in
        page.blank()
        page.say(.quote, (page.isAccessible ? "" : "│ ") + words)
        page.say(claim.verdict == .right ? .right : .text, better)
      }
    }
  }

  /// Shows the answer to the open-ended follow-up.
  mutating func answerOpenFollowUp() {
    phase = .over
    stage.show(question.next.answer)
    stage.say(
      .note,
      question.demonstration == nil
        ? Message(
          "(Press Enter for the next question.)",
          "（按回车进入下一题。）", role: .terminalOnly)
        : Message(
          "(Type show for a live demonstration, or press Enter for the next question.)",
          "（show：打开能看到它的集群。按回车进入下一题。）", role: .terminalOnly))
  }

  mutating func nextQuestion() {
    guard results.count < questions.count else { return finish() }
    phase = .asking
    stage.blank()
    ask()
  }

  // MARK: Show me

  private mutating func demonstrate() {
    guard phase == .following || phase == .over else {
      return stage.say(.note, Text("Answer the question first.", "先说出你的回答。"))
    }
    guard let demonstration = question.demonstration else {
      return stage.say(
        .note, Text("This question has no demonstration.", "这道题没有演示。"))
    }
    phase = .over
    stage.replaceWorld(demonstration.world.console(seed: seed, language))
    for line in demonstration.lines { stage.run(line) }
    stage.blank()
    stage.show(demonstration.words)
    stage.say(
      .note,
      Message(
        "(You can run any command on this cluster. Press Enter for the next question.)",
        "（这是一个真实的集群模型：可以随意输入命令。按回车进入下一题。）", role: .instruction))
  }
}
