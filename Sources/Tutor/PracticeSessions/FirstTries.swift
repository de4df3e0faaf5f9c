import Answers
import Judging
import LessonContent
import Messages
import Scoring

/// Reports the first attempt at each question, so that a teacher can see common mistakes.
extension Quiz {
  package func firstTries(scoredAs items: [ScoredItem]) -> [FirstTry] {
    results.compactMap { result in
      guard let template = practice.question(result.id), result.item.outcome != .unchecked,
        let question = try? QuizQuestion(template, seed: seed)
      else { return nil }
      var mistake: FirstTry.Mistake?
      if case .task(let task) = question.content {
        mistake = task.mistake(missing: result.missedMarks)
      } else if !result.wasSkipped {
        let text: Text = question.wording(of: String(result.answer.prefix(200)))
        mistake = FirstTry.Mistake(key: text.english, text: text)
      }
      return FirstTry(
        item: result.id, link: template.links.main, isRight: result.score == 1_000,
        mistake: mistake)
    }
  }
}

extension Exam {
  /// A task that was never opened says nothing about its topic.
  package func firstTries(scoredAs items: [ScoredItem]) -> [FirstTry] {
    zip(tasks.indices, items).compactMap { index, item in
      guard item.attempts > 0, item.outcome != .unchecked else { return nil }
      let task: ExamTask = tasks[index]
      let result: Exam.Result? = results?[index]
      let missed: [Int] =
        result.map { result in result.earned.indices.filter { !result.earned[$0] } } ?? []
      let violation: GuardViolation? = result?.judgment?.violations.first
      return FirstTry(
        item: item.id, link: task.links.main, isRight: item.outcome == .passed,
        mistake: task.assignment.mistake(missing: missed)
          ?? violation.map { FirstTry.Mistake(goal: $0.kind.requirement) })
    }
  }
}

extension TaskSpec {
  /// Describes the first missed mark. Its wording can contain names that differ between students,
  /// so its index is the key.
  fileprivate func mistake(missing indexes: [Int]) -> FirstTry.Mistake? {
    guard let index = indexes.first(where: marks.indices.contains),
      let text = marks[index].words.firstParagraph
    else { return nil }
    return FirstTry.Mistake(key: String(index), text: text, isGoal: true)
  }
}

extension QuizQuestion {
  /// Each student sees the choices in another order, so their letters are replaced by their text.
  package func wording(of answer: String) -> Text {
    guard !options.isEmpty else { return Text(answer, answer) }
    var texts: [Text] = answer.split(whereSeparator: ", ".contains).map { word in
      options.indices.first { AnswerReader.letter(at: $0) == word }
        .flatMap { options[$0].firstParagraph } ?? Text(String(word), String(word))
    }
    if form == "choices" { texts.sort { $0.english < $1.english } }
    return Text(
      texts.map(\.english).joined(separator: " / "), texts.map(\.chinese).joined(separator: " / "))
  }
}
