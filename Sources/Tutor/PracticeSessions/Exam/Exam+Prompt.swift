import Answers
import Console
import LessonContent
import Lessons

extension Exam: GuidedSession {
  package var expectsCommands: Bool { !isOutOfTime }
  package func glossary(builtIn: Glossary) -> Glossary { .empty }
  package func handles(_ line: String) -> Bool {
    isConfirming && AnswerReader.confirmation(line) != nil
  }

  package var guidance: [Span] {
    if isConfirming { return note("(Type yes or no.)", "（请输入 yes 或 no。）") }
    return preview { $0.show() }
      + note(
        "(An exam has no hints or glossary. Type `flag` to mark this task, `next` to move on, or `help` for the commands.)",
        "（考试中没有提示和术语表。输入 `flag` 标记本题，`next` 进入下一题，`help` 查看命令。）") + shellNote
  }
}

extension Exam {
  /// An exam has no checklist, because its marks are hidden until it ends.
  package var controls: Controls {
    guard !isOver else { return Controls() }
    var controls: Controls = isConfirming ? .confirmation : Controls(actions)
    controls.secondsLeft = secondsLeft
    controls.tasks = tasks.enumerated().map { index, task in
      Controls.TaskRow(
        label: task.label == .none ? areas[index] : task.label, line: "task \(index + 1)",
        weight: task.weight, isCurrent: index == current, isOpened: clusters[index] != nil,
        isFlagged: flagged[index])
    }
    return controls
  }

  private var actions: [Controls.Action] {
    let submit = Controls.Action("Submit the exam", "交卷", "submit")
    guard stage.foreground.shellPrompt == nil else { return [submit, .exit] }
    let next = Controls.Action("Next task", "下一题", "next", isPrimary: true)
    return [
      Controls.Action("Show the task", "显示题目", "objective"),
      flagged[current]
        ? Controls.Action("Remove the flag", "取消标记", "flag")
        : Controls.Action("Flag", "标记", "flag"),
      submit,
    ] + (current + 1 < tasks.count ? [next] : [])
  }
}

extension Exam {
  package var solutions: [Span] { preview { $0.report() } }
}
