import Cluster
import Console
import LessonContent
import Lessons
import Markdown
import Resources
import Simulation
import Typography

extension LessonProof {
  /// A scenario has no solutions, so this runs the code that its text marks as runnable, and only warns.
  mutating func playScenario() {
    var console: Console = lesson.beginning(seed: 1, options.language)
    for note in lesson.limitNotes { fail(as: .advice, nil, note[options.language]) }
    var tasks: Int = 0
    let limit: (events: Int, effort: Int) = (
      console.eventCount + 30_000, console.world.totalEffort + 1_000_000
    )
    // A text leaves it to the learner to interrupt a load generator.
    console.settings.longestLine = .seconds(120)
    for step in lesson.steps {
      let report: StepScripts.Report = step.scripts.run(in: &console)
      var messages: [String] = (report.notes + report.failures).map { $0[options.language] }
      let actions: [CodeAction] = lesson.texts[0].step(step.id)?.blocks.flatMap(\.actions) ?? []
      let start = Check.Scene(console)
      var firstError: String?
      for line in actions.filter({ $0.kind != .copy }).flatMap({ console.commands(in: $0.line) }) {
        guard let outcome = console.run(line, within: limit) else {
          return fail(
            as: .advice, nil,
            "\(step.id): not checked from here on, because the text's commands take too much work")
        }
        count("commands")
        messages += outcome.notes
        if outcome.exit != 0, firstError == nil {
          firstError =
            "; \(line.squeezed.truncated(to: 80)) exits with \(outcome.exit): \(outcome.err.squeezed.truncated(to: 200))"
        }
      }
      if console.shellPrompt != nil { console.closeShells() }
      if case .task(let task) = step.content, let script = task.script {
        tasks += 1
        var copy: Console = console
        let result: ScriptResult = copy.run(script: script, .separate)
        messages += result.notes.map { $0[options.language] }
        if result.exit == 0 { console = copy }
        if let limitation = Judgment(of: result, in: Check.Scene(console)).limitation {
          messages.append(limitation.finding)
        } else if result.exit == 0 {
          if task.judgment(in: start).isSolved {
            messages.append("the verify script already passes before the text's commands")
          }
          count("tasks solved by their text")
        } else {
          let output: String = result.output.lastLines(2).squeezed.truncated(to: 200)
          messages.append(
            "not proved: the text's {{exec}} commands do not pass the verify script"
              + (output.isEmpty ? "" : " (\(output))") + (firstError ?? ""))
        }
      }
      for message in messages { fail(as: .advice, nil, "\(step.id): \(message)") }
    }
    count("tasks", tasks)
  }

  /// Warns about a task, and goes on as if it were solved.
  mutating func pass(_ step: Step, unproved reason: String, _ walkthrough: inout Walkthrough) {
    fail(as: .advice, step.line, "\(step.id): \(reason)")
    walkthrough.score.steps[walkthrough.index].settle(.right)
    walkthrough.sayDone()
  }

  /// Plays a lesson's own task with a verify script.
  mutating func play(verified task: Task, _ step: Step, _ walkthrough: inout Walkthrough) {
    if task.judgment(in: walkthrough.scene).isSolved {
      fail(step.line, "\(step.id): the verify script already passes before the task starts")
    }
    guard !task.solution.isEmpty else {
      return pass(step, unproved: "without a solution, this task is not proved", &walkthrough)
    }
    for line in task.solution { type(line, &walkthrough, step) }
    if let limitation = task.judgment(in: walkthrough.scene).limitation {
      return pass(step, unproved: limitation.finding, &walkthrough)
    }
    let output: String = walkthrough.type("done").squeezed.truncated(to: 300)
    if walkthrough.phase != .over {
      fail(
        in: walkthrough, step.line, "\(step.id): the solution fails the verify script: \(output)")
    }
  }
}

extension Console {
  /// Nil once the world's counters reach a limit, which a load generator can do within one line.
  fileprivate mutating func run(_ line: String, within limit: (events: Int, effort: Int))
    -> Outcome?
  {
    submit(line)
    let isFinished: Bool = finish(
      readFile: Self.noDisk,
      isOverLimit: { $0.eventCount >= limit.events || $0.world.totalEffort >= limit.effort })
    guard isFinished else { return nil }
    let errors: String = drainPieces().filter(\.isError).map(\.text).joined()
    return Outcome(out: "", err: errors, exit: exit, notes: drainNotes())
  }

  /// The commands of a pasted text, each with its continuation lines.
  fileprivate func commands(in text: String) -> [String] {
    var (commands, lines): ([String], [Substring]) = ([], [])
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      guard !lines.isEmpty || !line.trimmed.isEmpty && !line.trimmed.hasPrefix("#") else {
        continue
      }
      lines.append(line)
      guard case let command = lines.joined(separator: "\n"), isWhole(command) else { continue }
      commands.append(command.trimmed)
      lines = []
    }
    return commands
  }
}
