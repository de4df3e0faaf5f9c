import Lessons
import Resources
import Terminal

/// Asks before `exit` or Ctrl-D leaves an exam, because a candidate types both to leave a node.
/// The question is not an input of the session, so it is not recorded.
@MainActor
enum ExamExit {
  /// The input to act on in place of `read`. A reply that is neither yes nor no is the next command.
  static func confirmed(
    _ read: LineRead, from source: any LineSource, _ language: Language
  ) -> LineRead {
    var read: LineRead = read
    while isExit(read) {
      let notice: Text = Text(
        "No SSH session or shell is open here. You can quit kubestep without submitting the exam.",
        "当前没有打开的 SSH 会话或 Shell。你可以退出 kubestep，退出不会交卷。")
      Output.write(Speech.fitted(notice[language] + "\n"))
      read = source.readLine(
        prompt: Text("Quit kubestep? (yes or no) ", "退出 kubestep 吗？（yes 或 no）")[language])
      guard case .line(let reply) = read else { return read }
      switch reply.trimmed.isEmpty ? false : AnswerReader.confirmation(reply) {
      case true?: return .line("quit")
      case false?:
        Output.write(Text("The exam continues.\n", "继续考试。\n")[language])
        return .interrupted
      case nil: continue
      }
    }
    return read
  }

  private static func isExit(_ read: LineRead) -> Bool {
    if case .line(let line) = read { line.trimmed == "exit" } else { read == .endOfInput }
  }
}
