import Console
import DiskReading
import Lessons
import Messages
import Typography

extension SessionDriver {
  /// Tells the learner that a loop still runs. Returns false for noninteractive input, which keeps
  /// waiting unasked, with one notice per line.
  func explain(_ wait: LongWait, isFirst: Bool) -> Bool {
    let time: Text = wait.duration
    guard frontEnd.isInteractive else {
      let notice = Text(
        "kubestep: still waiting after \(time.english), until the loop ends or reaches the command's work limit: ",
        "kubestep: 已等待 \(time.chinese)，将继续等待，直到循环结束或达到命令的工作量上限：")
      if isFirst { frontEnd.show(Span(.error, notice[session.language] + wait.loop + "\n")) }
      return false
    }
    frontEnd.show(Span(.text, "\n"))
    say(
      Text(
        "This loop is still running after \(time.english): \(wait.loop)",
        "这个循环已运行 \(time.chinese)，仍未结束：\(wait.loop)"))
    say(
      session.mode == .exam
        ? Message(
          "You can stop it or keep waiting. Its changes so far are kept.",
          "你可以停止它，也可以继续等待。已完成的更改会保留。")
        : Message(
          "You can stop it and type `why` to look for the cause, or keep waiting. Its changes so far are kept.",
          "你可以停止它并输入 `why` 查找原因，也可以继续等待。已完成的更改会保留。"))
    return true
  }

  func explain(_ secret: SecretConsent.Secret) {
    let name: String = TerminalSanitizer.line(secret.path)
    show(
      Message(
        Text(
          "\(name) may hold secrets. If this command reads it, its contents enter your transcript, which you may hand in or share.",
          "\(name) 可能含有机密信息。如果这条命令读取它，其内容会写入会话记录，而你可能会提交或分享这份记录。")),
      .question)
  }

  /// How the next line treats likely secrets.
  var secretRule: SecretConsent.Rule {
    guard recording.isWritten else { return .allow }
    return frontEnd.isInteractive ? .ask : .refuse
  }
}
