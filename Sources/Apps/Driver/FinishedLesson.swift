import AppSupport
import Console
import LessonContent
import Lessons
import Messages
import Terminal

/// Asks what to do with a finished lesson. The question is not an input of a session, so it is not recorded.
@MainActor
package enum FinishedLesson {
  package enum Choice { case review, restart, quit }

  package static func ask(_ lesson: Lesson, _ progress: CourseList.Progress, _ language: Language)
    -> Choice
  {
    let score: Text =
      progress.score.flatMap { points, possible in
        possible > 0
          ? Text(" with \(points) of \(possible) points", "，得分 \(points)/\(possible)") : nil
      } ?? .none
    say(
      Text(
        "You finished \"\(lesson.title.english)\"\(score.english).",
        "你已学完“\(lesson.title.chinese)”\(score.chinese)。"), language)
    let profile: TerminalProfile = .current()
    let source: any LineSource = standardLineSource(profile: profile, history: nil)
    while true {
      say(
        Text(
          "Press Enter to review it and keep your score, or type restart to start over.",
          "按回车回顾本课并保留得分；输入 restart 从头再学一遍。"), language)
      let prompt: String = Text("review or restart? ", "review 还是 restart？ ")[language]
      guard case .line(let line) = source.readLine(prompt: profile.styled(prompt, .bold)) else {
        return .quit
      }
      switch line.trimmed.lowercased() {
      case "", "review", "回顾", "复习": return .review
      case "restart", "start over", "重学", "重来", "重新开始": return .restart
      case let word where word == "exit" || ControlWord.find(word)?.word == .quit: return .quit
      default: continue
      }
    }
  }

  package static let reviewAdvice = Message(
    "(Type `progress` to list the steps, and `visit` with a number to revisit one.)",
    "（输入 `progress` 列出各步；输入 `visit` 加编号可回看某一步。）")

  private static func say(_ text: Text, _ language: Language) {
    Output.write(CLIMessages.fitted(text[language] + "\n"))
  }
}
