import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages

/// Explains the result of a question that has just closed, for a learner who asks why. The reply
/// is built from named parts of the step's text, such as `explain` and `wrong b`. `preview` renders
/// it on a copy of the session, so the assignments to `truth` are discarded.
extension Walkthrough {
  package var isQuestionClosed: Bool { closedQuestion != nil }

  package var closedQuestionExplanation: [Span]? {
    guard let closed = closedQuestion, !hidesSolution, !isOnDetour, !isLookingBack,
      // If the pause asks the learner to run `why`, the real command must run.
      currentPause?.inspection?.command.hasPrefix("why") != true,
      // After the learner has changed something, `why` is about that.
      pastPauses.last.map({ !console.differs(from: $0.console) }) ?? true
    else { return nil }
    let asked: [Block] = questionBlocks(in: language, at: closed.pause)
    let feedback: [Block] = feedback(on: closed)
    return preview { lesson in
      lesson.truth = closed.truth
      let result: String = lesson.truthText(in: asked)
      lesson.say(.emphasis, Text("The answer is \(result)", "答案是 \(result)"))
      lesson.page { $0.show(explanation, values) }
      if let answer = closed.answer, !feedback.isEmpty {
        // `truthText` formats whatever is in `truth`, here the learner's own answer.
        lesson.truth = answer
        let choice: String = lesson.truthText(in: asked)
        lesson.page { $0.blank() }
        lesson.say(.emphasis, Text("You answered \(choice)", "你的回答是 \(choice)"))
        lesson.page { $0.show(feedback, values) }
      }
      // At a pause, do not repeat a command that the explanation already names.
      let mentioned: [String] = explanation.flatMap(\.inlines).map(\.words)
      guard let command = observation(of: closed),
        currentPause == nil || !mentioned.contains(command)
      else { return }
      lesson.say(.note, Text("To see it yourself:", "可以自己查看："))
      lesson.page { $0.commandLine(command) }
    }
  }

  /// The text that explains the result. For a prediction at a pause, that is the next pause's text,
  /// up to its own question or inspection.
  private var explanation: [Block] {
    let name: String = currentPause.map { "pause " + $0.id } ?? "explain"
    var blocks: [Block] = []
    for block in text?.part(name) ?? [] {
      if case .question = block.content { break }
      blocks.append(block)
    }
    let endsWithRequest: Bool = currentPause?.inspection != nil && blocks.count > 1
    return endsWithRequest ? blocks.dropLast() : blocks
  }

  private func feedback(on closed: ClosedQuestion) -> [Block] {
    guard let answer = closed.answer, !closed.isRight else { return [] }
    let general: String = closed.pause.map { "wrong " + $0.id } ?? "wrong"
    return text?.part(([general] + answer).joined(separator: " ")) ?? text?.part(general) ?? []
  }

  /// A read-only command that shows the result, if there is one.
  private func observation(of closed: ClosedQuestion) -> String? {
    if let inspection = waitingPause?.inspection { return inspection.command }
    if case .hop? = closed.pause?.stop { return "picture" }
    guard closed.pause == nil else { return "changes" }
    guard let question = currentQuestion else { return nil }
    let computed: [String] = question.answerSource.commands.map(\.text)
    // An experiment may also show other things, so prefer the line that is most similar to the
    // command that computes the answer.
    let asked = Set<Substring>(computed.flatMap { $0.split(separator: " ") })
    func likeness(_ line: String) -> Int {
      let words: [Substring] = line.split(separator: " ")
      return 100 * words.count(where: asked.contains) / max(1, words.count)
    }
    let shown: [String] = question.experiment.reversed().sorted { likeness($0) > likeness($1) }
    let candidates: [String] = shown + computed.filter(\.isSimpleCommand)
    let found: String? = candidates.first { !$0.hasPrefix("sleep ") && onlyObserves($0) }
    return found ?? (question.experiment.isEmpty ? nil : "changes")
  }
}
