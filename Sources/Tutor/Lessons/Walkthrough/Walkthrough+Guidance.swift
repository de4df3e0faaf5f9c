import Answers
import Console
import LessonContent
import Messages
import Snapshots

/// Guidance for a line that may have been meant as an answer or as a tutor command.
///
/// `isElsewhere` is true away from the learner's own shell, as in an SSH session. A detour is free
/// play or a look at an earlier pause. An inspection is a command that a pause asks the learner to
/// run.
extension Walkthrough {
  /// Suggests a tutor command that an unknown command resembles, or says that no question is open.
  mutating func guide(after line: String) {
    let words = line.narrowed.lowercased().split { " ?.,!，、？".contains($0) }.map(String.init)
    guard exit == Self.notFound, !console.isElsewhere, let first = words.first,
      !console.has(command: first)
    else { return }
    let verb: String? = Spelling.nearest(to: first, among: Self.table.actionNames)
    guard verb != nil || isLikeAnswer(line) else { return }
    let stray = Message(
      "(There is no question right now. Press Enter to continue.)", "（现在没有提问。按回车继续。）")
    say(.note, verb.map { Message("(Did you mean `\($0)`?)", "（你是想输入 `\($0)` 吗？）") } ?? stray)
  }

  /// Replies to an answer that is typed where a command is expected: in a task, at an inspection,
  /// or after a verdict.
  package func reply(toStrayAnswer line: SentenceDetector) -> PromptReply? {
    // Right after a verdict, `b` or `c` is probably a second guess, not `back` or `continue`.
    if !isOnDetour, !console.isElsewhere, phase == .over,
      [.predict, .question].contains(step.kind),
      console.settings.isTerminal, !isInPast, console.debugger.traceWalk == nil,
      ["b", "c"].contains(line.text)
    {
      return .help(
        note("(This question is closed. Press Enter to continue.)", "（这道题已经结束。按回车继续。）"))
    }
    // `b` and `c` abbreviate `back` and `continue`, but only if those commands would do something.
    let isIdle: Bool =
      line.text == "b"
      ? !console.snapshot.hasMoved(since: consoleAtStepStart.snapshot)
      : line.text == "c" && !canContinue
    // Chinese has no spaces, so a whole sentence could be mistaken for a single name.
    let isRemark: Bool = line.text.hasHan && line.phrase.words.count > 4 && isQuestionClosed
    guard !isRemark || phase == .working else { return nil }
    let isName: Bool = !line.text.contains(" ") && !console.has(command: line.text)
    guard !isOnDetour, !console.isElsewhere, isIdle || isName || line.isSentence else { return nil }
    if phase == .working, isLikeAnswer(line.text) {
      return .help(note("(This step is a task, so type a command.)", "（这一步是任务，请输入命令。）"))
    }
    guard let inspection = waitingPause?.inspection, !line.isQuestion else { return nil }
    // The learner may have typed the value that the inspection's command would show.
    let value: [String] = Phrase(inspection.shows?.filter { !"<>".contains($0) } ?? "").words
    let typed: [String] = line.phrase.words.map { $0.filter { !"<>".contains($0) } }
    let isLastWordOfValue: Bool = typed == value.suffix(1) && !line.text.allSatisfy(\.isLetter)
    if !value.isEmpty, typed.contains(value) || isLastWordOfValue {
      return .command("skip", note: Text("This command checks that:", "用这条命令来验证："))
    }
    // Repeat the instructions after a single word that is neither a command nor a glossary term.
    guard isName, !line.startsWithCommand, !line.resemblesCommand,
      glossary.terms(named: line.text).isEmpty
    else { return nil }
    return .help(preview { $0.sayInstructions() })
  }

  private func isLikeAnswer(_ line: String) -> Bool {
    [.choice, .number].contains { AnswerReader($0).read(line: line) { _ in false }.words != nil }
  }

  /// Refuses `back` at the start of a step, and suggests `previous`. Returns false for any other
  /// line.
  mutating func refuseToGoBack(_ line: String) -> Bool {
    guard ["back", "b"].contains(line), index > 0, console.debugger.traceWalk == nil,
      !console.snapshot.hasMoved(since: consoleAtStepStart.snapshot)
    else { return false }
    say(
      .note,
      Message(
        "(This step starts here. Type `previous` to see the pause before it.)",
        "（这一步从这里开始。输入 `previous` 可回看上一个暂停处。）"))
    return true
  }
}
