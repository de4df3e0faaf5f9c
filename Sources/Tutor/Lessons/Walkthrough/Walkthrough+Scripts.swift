import Console
import Judging
import LessonContent
import Messages

/// Steps with setup scripts, and tasks with a verify script.
extension Walkthrough {
  private static let setupNoteLimit: Int = 3

  /// Shows the output and the problems of a step's setup scripts.
  ///
  /// - Parameter isFirst: true on the first page, which also lists what the lesson needs that is
  ///   not simulated.
  mutating func show(_ report: StepScripts.Report, isFirst: Bool) {
    guard !isHeadless else { return }
    if !report.output.isEmpty {
      page { page in
        page.blank()
        page.output(report.output)
      }
    }
    var notes: [Text] = isFirst ? lesson.limitNotes : []
    var problems: [Text] = report.failures + report.notes
    if isFirst, let verdict = dryRunVerdict {
      page { $0.verbatim(.text, "\n") }
      say(
        .hint,
        Text("Dry run of this scenario: \(verdict.english).", "本场景的试运行结果：\(verdict.chinese)。"))
      // The verdict names the first of the setup's problems.
      problems = []
    } else if !notes.isEmpty || !problems.isEmpty {
      page { $0.verbatim(.text, "\n") }
      say(
        .hint,
        Text("The setup is incomplete here, so some steps may not work:", "环境准备不完整，部分步骤可能无法完成："))
    }
    notes += problems.prefix(Self.setupNoteLimit)
    let more: Int = problems.count - Self.setupNoteLimit
    if more > 0 {
      notes.append(Text("kubestep check lists \(more) more.", "另有 \(more) 项，可用 kubestep check 查看。"))
    }
    for text in notes { say(.note, text) }
  }

  /// Handles `done` at a task with a verify script. The script's side effects are kept only if it
  /// passes, because later steps may depend on them.
  mutating func verify(with script: String) {
    var copy: Console = console
    let result: ScriptResult = copy.run(script: script, .separate)
    var judgment = Judgment(of: result, in: judged)
    applyGuards(to: &judgment)
    if result.exit == 0, guards.violations.isEmpty, copy.differs(from: console) { console = copy }
    if let limitation = judgment.limitation { return leaveUnchecked(limitation) }
    if judgment.isSolved { return solved() }
    score.steps[index].attempts += 1
    say(.wrong, Text("Not yet.", "还没有完成。"))
    guard !isHeadless, guards.violations.isEmpty else { return listViolations() }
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
