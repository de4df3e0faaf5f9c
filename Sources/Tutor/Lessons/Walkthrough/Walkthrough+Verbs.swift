import Console
import Resources

/// The lesson's verbs.
extension Walkthrough {
  /// Carries out a verb of the lesson; false for every other line.
  mutating func perform(verb line: String) -> Bool {
    if LessonVerbs.asksForHelp(line) {
      help()
      return true
    }
    if line == "help all" { helpAll() }
    if line.hasPrefix("help "), let verb = LessonVerbs.find(String(line.dropFirst(5))),
      verb.name != "next" || line.count > 5
    {
      explain(verb: verb.name)
      return true
    }
    if ["yes", "no"].contains(line) {
      // The `yes` program would print for ever.
      say(.note, Text("There is no yes-or-no question right now.", "这里没有需要回答 yes 或 no 的问题。"))
      return true
    }
    guard let (name, argument) = LessonVerbs.find(line) else {
      guard let (word, _) = ControlWord.find(line), !console.has(command: line) else {
        return false
      }
      say(.note, word.unavailable(in: .lesson))
      return true
    }
    if let shownPause, name == "next" {
      showNextPause(after: shownPause)
      return true
    }
    if isFree, ["next", "answer", "hint", "done", "solution", "skip", "reset"].contains(name) {
      if name != "next" || !line.isEmpty {
        say(
          .note,
          Text(
            "You're outside the lesson. Type return to restore the cluster and continue.",
            "现在不在课程进度中。输入 return 恢复集群并继续课程。"))
      }
      return true
    }
    if !perform(atPause: name) { perform(name, argument) }
    return true
  }

  private mutating func perform(_ name: String, _ argument: String) {
    switch name {
    case "next": goOn()
    case "previous": showPreviousPause()
    case "objective":
      console.traceWalk = nil
      showOpening()
    case "answer": refuse(Text("There is no question to answer here.", "这里没有提问。"))
    case "hint": hint()
    case "done": done()
    case "solution": solution()
    case "skip": skip()
    case "free": beginFreePlay()
    case "return": comeBack()
    case "visit": visit(argument)
    case "reset": askForReset()
    case "progress": showProgress()
    case "lessons": showLessons()
    case "open": open(argument)
    case "glossary": explainTerm(argument)
    case "lang": changeLanguage(argument)
    // A driver that records the lesson handles `transcript` before the line gets here.
    case "transcript": say(.note, Text("This session is not recorded.", "本次会话没有记录。"))
    case "quiz", "review", "interview", "exam":
      let words = argument.split(separator: " ").map(String.init)
      // Here the interviewer asks about this lesson.
      handover = .practise(name, name == "interview" && words.isEmpty ? [lesson.id] : words)
    default: handover = .quit
    }
  }

  /// Takes the answer to a question of the program's; false when the line is something else.
  mutating func confirm(_ line: String) -> Bool {
    guard let asked = confirmation else { return false }
    confirmation = nil
    let reply = AnswerReader.confirmation(line)
    if reply == true {
      switch asked {
      case .solution:
        score.steps[index].sawSolution = true
        if let task = currentTask { showSolution(task) }
      case .solutionAsHint: if let task = currentTask { showSolutionAsHint(task) }
      case .reset: reset()
      }
      return true
    }
    guard reply == false || line.isEmpty else { return false }
    say(.note, Text("Canceled.", "没有做任何改动。"))
    return true
  }

  mutating func skip() {
    console.traceWalk = nil
    switch phase {
    case .asking: skipQuestion()
    case .working: if let task = currentTask { skipTask(task) }
    case .reading where currentWalk != nil:
      for line in step.lines { show(line) }
      score.steps[index].settle(.skipped)
      finishStep()
    default: goOn()
    }
  }

  // MARK: Free play and reset

  private mutating func beginFreePlay() {
    guard !isFree else {
      return say(
        .note, Text("You're already in free play. Type return to end it.", "已经是自由操作；return 结束。"))
    }
    world = console
    console.isManual = false
    say(
      .note,
      Text(
        "Free play: try anything you like. Type return to restore the current state.",
        "自由操作：随意尝试。return 会恢复到现在的样子。"))
  }

  mutating func endFreePlay() {
    if shownPause != nil { return leavePastPauses() }
    guard let before = world else {
      return say(
        .note, Text("Type free to start free play, and return to end it.", "free 开始自由操作；return 结束。")
      )
    }
    world = nil
    putBack(to: before)
    say(.note, Text("The cluster has been restored.", "一切已恢复原状。"))
    showOpening()
  }

  private mutating func askForReset() {
    confirmation = .reset
    say(
      .note,
      Text("Restart this step? (yes or no)", "重新开始这一步吗？（yes 或 no）"))
  }

  /// Begins the step again; what it cost so far stays counted.
  private mutating func reset() {
    let result = score.steps[index]
    putBack(to: beginning)
    console.pause = nil
    switch step.content {
    case .text, .walk: phase = .reading
    case .predict, .question: phase = result.state == .open ? .asking : .over
    case .task: phase = result.state == .open ? .working : .over
    }
    if phase == .over, step.kind == .task {
      // Solved once: it can be practised, and its points stay.
      phase = .working
    }
    walkState = WalkState()
    hintsShown = hintsShown.filter { !$0.hasPrefix("unasked ") }
    showOpening()
  }

  private mutating func changeLanguage(_ argument: String) {
    guard let chosen = Language(typed: argument) else {
      return refuse(Text("Usage: lang en or lang zh-Hans.", "lang en 或 lang zh-Hans。"))
    }
    console.language = chosen
    world?.language = chosen
    showOpening()
  }

  private mutating func open(_ argument: String) {
    if argument.isEmpty { return showLessons() }
    guard let found = course?.find(argument) else {
      return refuse(
        Text(
          "There is no lesson \(argument). Type lessons for the list.",
          "没有课程 \(argument)；lessons 可列出。")
      )
    }
    guard found.isPresent else {
      return refuse(Text("\(found.id) is not available yet.", "\(found.id) 尚未推出。"))
    }
    handover = .open(found.id)
  }
}
