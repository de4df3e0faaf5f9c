import Answers
import LessonContent
import Messages

/// Generated hints, which reveal the right answer a piece at a time.
extension Quiz {
  /// Returns the next generated hint, or nil if there are no more.
  ///
  /// - Parameter number: the number of generated hints already shown.
  func clue(_ number: Int) -> Text? {
    switch content {
    case .task(let task): number == 0 ? beginning(of: task) : nil
    case .question(let question): clue(number, question)
    }
  }

  private var content: QuizQuestion.Content { question.content }

  private func clue(_ number: Int, _ question: Question) -> Text? {
    lazy var right: [String] = question.right(in: beginning)
    switch question.form {
    case .choice, .choices:
      // One wrong choice is never ruled out, so that there is still something to decide.
      let wrong =
        question.key?.wrongLetters
        ?? (0..<question.options).map(AnswerReader.letter).filter { !right.contains($0) }
      guard number < wrong.count - 1 else { return nil }
      return Text("\(wrong[number]) is wrong.", "\(wrong[number]) 不对。")
    case .order:
      guard number == 0, let first = right.first else { return nil }
      return Text("\(first) comes first.", "第一个是 \(first)。")
    case .match:
      guard number < right.count - 2 else { return nil }
      return Text(
        "\(number + 1) goes with \(right[number]).", "\(number + 1) 对应 \(right[number])。")
    case .number, .word, .list:
      guard number < question.wrong.count else { return nil }
      let wrong = question.wrong[number]
      return Text("It isn't \(wrong), although that's a common answer.", "不是 \(wrong)，这是常见的错误答案。")
    }
  }

  /// A hint that names the first command of the solution.
  private func beginning(of task: TaskSpec) -> Text? {
    guard let line = task.solution.first?.split(separator: "\n").first else { return nil }
    let words = line.split(separator: " ").prefix(3).joined(separator: " ")
    return Text("One solution starts with  \(words)", "一种做法的开头是  \(words)")
  }
}
