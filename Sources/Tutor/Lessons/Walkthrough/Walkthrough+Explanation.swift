import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages
import Narration
import Snapshots
import Why

/// Answers `why` after a question has closed. The author's explanation is on the screen already, so
/// the reply is the model's own chain of causes for the result, and the command that shows it.
extension Walkthrough {
  package var isQuestionClosed: Bool { closedQuestion != nil }

  package var closedQuestionExplanation: ClosedQuestionExplanation? {
    guard let closed = closedQuestion, !hidesSolution, !isOnDetour, !isLookingBack,
      // If the pause asks the learner to run `why`, the real command must run.
      currentPause?.inspection?.command.hasPrefix("why") != true,
      !hasOwnSubjectForWhy
    else { return nil }
    let letters: [String] = questionBlocks(in: language, at: closed.pause).choices.map(\.letter)
    let topic: [String] = [Self.wordsOfGuessing] + letters + closed.truth + (closed.answer ?? [])
    return ClosedQuestionExplanation(topic: topic.joined(separator: " ")) { [self] in
      preview { $0.showCauses(of: closed) }
    }
  }

  /// True if the learner has changed something since the question closed, or their last line failed.
  private var hasOwnSubjectForWhy: Bool {
    guard let atClose = pastPauses.last?.console else { return false }
    if console.differs(from: atClose) { return true }
    guard let last = console.snapshot.endedLines.last, last.exit != 0 else { return false }
    return last.text != atClose.snapshot.endedLines.last?.text
  }

  private static let wordsOfGuessing: String =
    "answer guess result right wrong correct happen 答案 结果 选 对 错 这样"

  private mutating func showCauses(of closed: ClosedQuestion) {
    if case .hop? = currentPause?.stop {
      console.perform("why")
      finishConsole()
      return collect()
    }
    guard let causes = causes(of: closed) else { return }
    console.sayWrapped(causes)
    collect()
  }

  private func causes(of closed: ClosedQuestion) -> Outcome? {
    let snapshot: Snapshot = console.snapshot
    if let change = pausedChange?.change { return snapshot.causes(of: change) }
    if currentPause == nil, !closed.question.answerSource.isComputed { return nil }
    let observation: String? = observation(of: closed)
    let line: EndedLine? = snapshot.endedLines.last { $0.text == observation }
    if let line, let causes = snapshot.causes(ofResultOf: line) { return causes }
    // Prefer the changes of the things that the answer is computed from.
    let changes: [VisibleChange] = snapshot.changes(fromEvent: closed.firstEvent)
    let named: String =
      closed.question.answerSource.commands.map(\.text).joined() + (line?.output ?? "")
    let relevant: [VisibleChange] = changes.filter { named.contains($0.subject.name) }
    // The author marks the lines of the output that decide the question.
    let markedLines: [Substring] = snapshot.endedLines
      .filter { closed.question.experiment.contains($0.text) }
      .flatMap { $0.output.split(separator: "\n") }
      .filter { shown in step.marks.contains { shown.contains($0) } }
    let markedWords = Set<Substring>(markedLines.flatMap { $0.split(separator: " ") })
    let marked: [VisibleChange] = changes.filter { markedWords.contains($0.subject.name[...]) }
    if let causes = causesOfFailure(in: closed, about: relevant) { return causes }
    let candidates: [VisibleChange] = [marked, relevant].first { !$0.isEmpty } ?? changes
    return snapshot.mostSignificant(of: candidates).map {
      snapshot.causes(of: $0, shownBy: observation.flatMap { onlyObserves($0) ? $0 : nil })
    }
  }

  /// Explains the experiment's last failed line that names the subject of one of `changes`.
  private func causesOfFailure(in closed: ClosedQuestion, about changes: [VisibleChange])
    -> Outcome?
  {
    let names = Set<Substring>(changes.map { $0.subject.name[...] })
    let failure: EndedLine? = console.snapshot.endedLines.last {
      $0.hasFailed && closed.question.experiment.contains($0.text)
        && !names.isDisjoint(with: $0.text.split(separator: " "))
    }
    return failure.flatMap(console.snapshot.causes(ofResultOf:))
  }

  /// The line of the experiment or the walk that showed the result. It may also show other things,
  /// so this is the line that is most similar to the commands that compute the answer.
  private func observation(of closed: ClosedQuestion) -> String? {
    let computed: [String] = closed.question.answerSource.commands.map(\.text)
    let asked = Set<Substring>(computed.flatMap { $0.split(separator: " ") })
    func likeness(_ line: String) -> Int {
      let words: [Substring] = line.split(separator: " ")
      return 100 * words.count(where: asked.contains) / max(1, words.count)
    }
    let lines: [String] = closed.pause == nil ? closed.question.experiment : step.lines
    return lines.filter { !$0.hasPrefix("sleep ") && likeness($0) > 0 }.reversed()
      .max { likeness($0) < likeness($1) }
  }
}
