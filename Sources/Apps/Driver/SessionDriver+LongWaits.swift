import Console
import Lessons
import Messages

extension SessionDriver {
  /// Asks the learner whether to keep waiting for a loop. Returns nil if the reply comes later.
  /// Noninteractive input always keeps waiting, with one notice per line.
  func keepsWaiting(after wait: LongWait, isFirst: Bool) -> Bool? {
    let time: Text = wait.duration
    guard frontEnd.isInteractive else {
      let notice = Text(
        "kubestep: still waiting after \(time.english), until the loop ends or reaches the command's work limit: ",
        "kubestep: 已等待 \(time.chinese)，将继续等待，直到循环结束或达到命令的工作量上限：")
      if isFirst { frontEnd.show(Span(.error, notice[session.language] + wait.loop + "\n")) }
      return true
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
    return frontEnd.askToKeepWaiting(session.language)
  }
}
