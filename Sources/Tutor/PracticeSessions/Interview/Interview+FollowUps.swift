import Answers
import Console
import LessonContent
import Lessons
import Messages

/// Asks and grades the multiple-choice follow-ups.
extension Interview {
  /// The follow-up that waits for an answer, and its index among the question's.
  package var openFollowUp: (followUp: FollowUp, index: Int)? {
    guard phase == .choosing, let index = results.last?.replies.count else { return nil }
    return (followUps[results.count - 1][index], index)
  }

  package var openReader: AnswerReader? {
    openFollowUp?.followUp.reader(in: language)
  }

  package func reading(_ line: String, by reader: AnswerReader) -> AnswerReader.Reading {
    guard controlWord(in: line) == nil else { return .none }
    return reader.read(
      line: line, isCommand: stage.foreground.knows,
      isMisspelled: { !stage.foreground.has(command: $0) && !$0.contains("/") })
  }

  package func answer(in line: String) -> [String]? { reading(line.trimmed).words }

  package func wouldRejectAnswer(_ line: String) -> Bool {
    phase == .choosing && answer(in: line) == nil
  }

  /// Asks the question's next follow-up, or moves on after the last one.
  mutating func askFollowUp() {
    guard let result = results.last, result.replies.count < followUps[results.count - 1].count
    else { return asksFollowUpsFirst ? explainFollowUps() : askOpenFollowUp() }
    phase = .choosing
    showFollowUp()
  }

  /// Shows the answers to all follow-ups. They come after the last one, because an answer can give
  /// away the next.
  mutating func explainFollowUps() {
    let asked: [FollowUp] = followUps[results.count - 1]
    guard !asked.isEmpty else { return showSampleAnswer() }
    phase = .reviewing
    stage.blank()
    stage.say(.emphasis, Text("Answers to the follow-ups:", "追问的答案："))
    for (index, followUp) in asked.enumerated() {
      stage.item("\(index + 1). ", followUp.ask, .question)
      stage.item(Text("Answer: ", "答案：")[language], followUp.right, .right)
      stage.show(followUp.explanation)
      stage.blank()
    }
    stage.say(
      .note, Message("(Press Enter for the sample answer.)", "（按回车查看参考回答。）", role: .instruction))
  }

  mutating func showFollowUp() {
    guard let (followUp, index) = openFollowUp else { return }
    let number: Int = index + 1
    let count: Int = followUps[results.count - 1].count
    stage.blank()
    stage.say(.emphasis, Text("Follow-up \(number) of \(count):", "追问 \(number)/\(count)："))
    stage.show(followUp.ask)
    for (choiceIndex, choice) in followUp.choices.enumerated() {
      stage.item("  \(AnswerReader.letter(at: choiceIndex))  ", choice, .question)
    }
    stage.blank()
    remind()
  }

  mutating func remind() {
    stage.say(.note, Text("(Answer with a letter. You have one attempt.)", "（选一个字母，只有一次机会。）"))
  }

  /// Asks again after a line that names no choice. It is not an attempt.
  mutating func askAgain(after line: String) {
    if AnswerReader.isShrug(line) {
      stage.say(.note, Message("Take a guess, or type `skip`.", "可以猜一个，也可以输入 `skip` 跳过。"))
    } else if !line.isEmpty {
      stage.say(.note, AnswerReader.notUnderstood)
    }
    remind()
  }

  /// Records and grades the answer to the open follow-up.
  ///
  /// - Parameter letter: nil to skip it.
  package mutating func choose(_ letter: String?) {
    guard let (followUp, _) = openFollowUp else { return }
    results[results.count - 1].replies.append(letter)
    let right: String = followUp.rightLetter
    if let letter {
      stage.say(.note, Message(followUp.reader(in: language).echo([letter]), role: .terminalOnly))
    }
    let verdict = Verdict(
      form: .choice, given: letter.map { [$0] }, right: [right], isRight: letter == right)
    if asksFollowUpsFirst {
      stage.page {
        $0.show(verdict.withoutTruth, verdict.isRight ? .none : Text("Incorrect.", "不对。"))
      }
      return askFollowUp()
    }
    let remark: Text = verdict.isRight ? .none : Text("Incorrect. ", "不对。")
    stage.page { $0.show(verdict, remark, truth: Text("The answer is \(right).", "答案是 \(right)。")) }
    stage.show(followUp.explanation)
    askFollowUp()
  }
}
