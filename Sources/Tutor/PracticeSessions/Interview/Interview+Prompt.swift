import Console
import LessonContent
import Lessons
import Markdown
import Scoring

/// What a mock interview's prompt accepts and shows in each phase: its guidance, a web page's buttons
/// and step bar, and what `ask` must not reveal. In `choosing`, a multiple-choice follow-up is open;
/// in `over`, the question is finished and the learner may run commands.
extension Interview: GuidedSession {
  package var shortPrompt: String {
    promptConsole.promptElsewhere ?? (phase == .over ? "$ " : "> ")
  }

  package var expectsCommands: Bool { phase == .over || phase == .choosing }
  package func handles(_ line: String) -> Bool { controlWord(in: line) != nil }

  package var reminder: [Span] { preview { $0.remind() } }

  package var guidance: [Span] {
    if phase == .choosing { return preview { $0.showFollowUp() } }
    return note(
      "(Press Enter to continue, or type `help` for the commands.)", "（按回车继续，或输入 `help` 查看命令。）")
      + shellNote
  }
}

extension Interview {
  package var controls: Controls {
    guard stage.foreground.shellPrompt == nil else { return Controls([.exit]) }
    let show: [Controls.Action] =
      question.demonstration == nil ? [] : [Controls.Action("Show me", "演示", "show")]
    switch phase {
    case .asking where asksFollowUpsFirst && !question.followUps.isEmpty:
      return Controls([.forfeit, Controls.Action("Go to the follow-ups", "进入追问", "")])
    case .asking:
      return Controls([.hint, .forfeit, Controls.Action("Show the key points", "显示要点", "")])
    case .reviewing, .ticking: return Controls([.next])
    case .choosing: return Controls([.forfeit], answering: openReader)
    case .following, .over: return Controls(show + [.next])
    case .complete: return Controls()
    }
  }
}

extension Interview {
  package var outline: [StepRow] {
    questions.enumerated().map { index, asked in
      let parts: [ScoredItem] = items(at: index)
      var sum = ScoredItem(id: asked.id, kind: "", maximum: parts.reduce(0) { $0 + $1.maximum })
      sum.score = parts.reduce(0) { $0 + $1.score }
      if index < results.count { sum.outcome = sum.score == sum.maximum ? .passed : .failed }
      if sum.score == 0, parts.last?.outcome == .skipped { sum.outcome = .skipped }
      let title: String = asked.ask.inlines(in: language).map(\.words).joined()
      // The questions that have not been asked yet stay hidden.
      return (
        title: index > itemIndex ? "" : title, result: sum,
        isCurrent: index == itemIndex && !isComplete, line: "", part: nil
      )
    }
  }
}

extension Interview {
  package var helpPolicy: HelpPolicy {
    HelpPolicy(
      question: phase == .over || phase == .complete ? nil : question.ask[language].wording)
  }
}
