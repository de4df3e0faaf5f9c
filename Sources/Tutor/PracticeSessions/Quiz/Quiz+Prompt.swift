import Answers
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Markdown
import Scoring

extension Quiz: GuidedSession {
  package var openReader: AnswerReader? {
    guard phase == .asking, case .question(let asked) = question.content, !stage.isBusy else {
      return nil
    }
    return question.reader(for: asked, in: language)
  }

  package var reminder: [Span] { preview { $0.remind() } }

  package func retryAdvice(after line: String) -> [Span] { preview { $0.askAgain(after: line) } }

  package var guidance: [Span] {
    let offer: [Span] = note(
      "(That didn't count as an attempt. Type `hint` for a hint, or `skip` to move on.)",
      "（这次不算作答。输入 `hint` 获取提示，`skip` 跳过。）")
    return preview { $0.welcomeBack() } + (phase == .asking ? offer : []) + shellNote
  }
}

extension Quiz {
  package var controls: Controls {
    guard phase != .complete else { return Controls() }
    guard stage.foreground.shellPrompt == nil else { return Controls([.exit]) }
    guard phase == .asking else { return Controls([.next]) }
    let skip: Controls.Action = stage.withholdsSolutions ? .forfeitUnseen : .forfeit
    var controls = Controls([.hint, skip] + (isTask ? [.check] : []), answering: openReader)
    // Find the cost of the next hint by taking it in a copy of the quiz.
    var trial: Quiz = self
    trial.stage.isHeadless = true
    if !stoppedClock.hasOffer(in: promptConsole) { trial.showNextHint() }
    controls.hintCost = availableScore - trial.availableScore
    guard case .task(let task) = question.content else { return controls }
    controls.checklist = zip(task.marks, task.judged(in: stage.console).met).map { mark, isEarned in
      (stage.values(for: mark.words).filled(mark.words.inlines(in: language)), isEarned)
    }
    controls.add(violations, language)
    return controls
  }
}

extension Quiz {
  package var outline: [StepRow] {
    let lessons: [String] = results.prefix(max(0, itemIndex)).map(\.lesson) + [question.lesson]
    return items.enumerated().map { index, item in
      let title = course?.items.first { $0.id == lessons.dropFirst(index).first }?.title
      return (title?[language] ?? "", item, index == itemIndex && !isComplete, "", nil)
    }
  }
}

extension Quiz {
  package var suggestionScope: SuggestionScope {
    phase == .asking && isTask ? .task(itemIndex) : .closed
  }
}

extension Quiz {
  package var helpPolicy: HelpPolicy {
    guard !isOver, phase == .asking || sessionSettings.withholdsSolutions else {
      return HelpPolicy()
    }
    guard !isTask || sessionSettings.withholdsSolutions else { return HelpPolicy() }
    return HelpPolicy(
      question: isTask ? "" : ([question.ask] + question.options).flatMap { $0[language] }.wording)
  }
}

extension Quiz {
  /// The final report with every solution, including the questions that the learner did not reach.
  package var solutions: [Span] {
    preview { quiz in
      // An unfinished task earns nothing.
      quiz.stage.replaceWorld(quiz.beginning)
      while !quiz.isOver { quiz.skip() }
      quiz.stage.output = []
      quiz.finish()
    }
  }
}
