import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages

/// The reply to a learner who asks why a question came out as it did.
extension Walkthrough {
  package var isQuestionClosed: Bool { closedQuestion != nil }

  package var closedQuestionExplanation: [Span]? {
    guard let closed = closedQuestion, !hidesSolution, !isFree, !isLookingBack,
      currentPause?.inspection?.command.hasPrefix("why") != true,
      // After the learner has changed something, `why` is about that.
      pastPauses.last.map({ !console.differs(from: $0.console) }) ?? true
    else { return nil }
    let blocks: [Block] = explanation(of: closed) + feedback(on: closed)
    guard !blocks.isEmpty else { return nil }
    return preview { lesson in
      lesson.truth = closed.truth
      let result: String = lesson.truthText(in: questionBlocks(in: language, at: closed.pause))
      lesson.say(.emphasis, Text("The answer is \(result)", "答案是 \(result)"))
      lesson.page { $0.show(blocks, values) }
      guard let command = observation(of: closed) else { return }
      lesson.say(.note, Text("To see it yourself:", "可以自己查看："))
      lesson.page { $0.commandLine(command) }
    }
  }

  /// A prediction at a pause is explained by the text that follows it, up to the next question.
  private func explanation(of closed: ClosedQuestion) -> [Block] {
    let name: String = currentPause.map { "pause " + $0.id } ?? "explain"
    return (text?.part(name) ?? []).prefix { block in
      if case .question = block.content { false } else { true }
    }.filter { block in
      if case .commands = block.content { false } else { true }
    }
  }

  private func feedback(on closed: ClosedQuestion) -> [Block] {
    guard let answer = closed.answer, !closed.isRight else { return [] }
    let general: String = closed.pause.map { "wrong " + $0.id } ?? "wrong"
    return text?.part(([general] + answer).joined(separator: " ")) ?? text?.part(general) ?? []
  }

  /// A command that shows the result and changes nothing.
  private func observation(of closed: ClosedQuestion) -> String? {
    guard let question = closed.pause?.prediction?.question ?? currentQuestion else { return nil }
    let computed: [String] = question.truth.commands.map(\.text)
    // An experiment can go on to other matters, so the line that is most like the answer's comes first.
    let asked = Set<Substring>(computed.flatMap { $0.split(separator: " ") })
    func likeness(_ line: String) -> Int {
      let words: [Substring] = line.split(separator: " ")
      return 100 * words.count(where: asked.contains) / max(1, words.count)
    }
    let shown: [String] = question.experiment.reversed().sorted { likeness($0) > likeness($1) }
    let candidates: [String] = shown + computed.filter(\.isSimpleCommand)
    let found: String? = candidates.first { !$0.hasPrefix("sleep ") && onlyObserves($0) }
    return found ?? (closed.pause != nil || !question.experiment.isEmpty ? "changes" : nil)
  }
}
