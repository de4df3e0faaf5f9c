import Console
import LessonContent
import Resources

/// Steps with setup scripts, and tasks with a verify script.
extension Walkthrough {
  /// - Parameter isFirst: true to add what later steps' scripts need, from a short run on a copy.
  mutating func show(_ report: StepScripts.Report, isFirst: Bool) {
    guard !isHeadless else { return }
    var notes: [Text] = report.notes
    if isFirst {
      notes = lesson.limitNotes + notes
      var copy: Console = console
      for later in lesson.steps.dropFirst(index + 1).prefix(while: { $0.world == nil })
      where !later.scripts.isEmpty {
        notes += later.scripts.run(in: &copy, seconds: 30).notes.filter { !notes.contains($0) }
      }
    }
    if !report.output.isEmpty {
      page { page in
        page.blank()
        page.output(report.output)
      }
    }
    guard !notes.isEmpty || !report.failures.isEmpty else { return }
    page { $0.verbatim(.text, "\n") }
    say(
      .hint,
      Text("The setup is incomplete here, so some steps may not work:", "环境准备不完整，部分步骤可能无法完成："))
    for text in notes + report.failures { say(.note, text) }
  }

  /// `done`. Only a script that passes keeps its effects, which later steps may depend on.
  mutating func verify(with script: String) {
    var copy: Console = console
    let result: ScriptResult = copy.run(script: script, .separate)
    var judgment = Judgment(of: result, in: scene)
    applyGuards(to: &judgment)
    if result.exit == 0, violations.isEmpty, copy.differs(from: console) { console = copy }
    if let limitation = judgment.limitation { return leaveUnchecked(limitation) }
    if judgment.isSolved { return solved() }
    score.steps[index].attempts += 1
    say(.wrong, Text("Not yet.", "还没有完成。"))
    guard !isHeadless, violations.isEmpty else { return listViolations() }
    if !hidesSolution { page { $0.output(result.output.lastLines(15)) } }
    for note in result.notes { say(.note, note) }
    if result.exit == nil, let failure = result.failure(of: Text("The verify script", "验证脚本")) {
      return say(.note, failure)
    }
    copy = console
    copy.type(["sleep 120"])
    if copy.run(script: script, .separate).exit == 0 {
      say(
        .hint,
        Message(
          "It only needs time. Type `sleep 120`, and then `done`.",
          "只需要再等一会儿。请输入 `sleep 120`，然后输入 `done`。"))
    } else {
      explainFailure()
    }
  }

  mutating func sayThereIsNoSolution() {
    say(
      .note,
      text?.folds.isEmpty == false
        ? Message(
          "This task's help is in its folded text. Type `details` to open it.",
          "这个任务的帮助在折叠的内容中。输入 `details` 展开。")
        : Message(
          "This task has no further help. Type `why` to look for a cause, or `skip` to move on.",
          "这个任务没有更多帮助。可以输入 `why` 查找原因，或输入 `skip` 跳过。"))
  }
}
