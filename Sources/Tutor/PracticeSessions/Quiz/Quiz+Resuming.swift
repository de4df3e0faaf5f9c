import LessonContent
import Scoring

/// Continues a quiz whose recorded inputs no longer earn the recorded points.
extension Quiz {
  /// Takes the results of the closed questions as they are, and asks the first open one.
  package mutating func carry(over items: [ScoredItem]) {
    while phase == .asking,
      let item = items.first(where: { $0.id == question.id && $0.outcome != .open })
    {
      results.append(
        Result(
          id: item.id, lesson: question.lesson, form: question.form, answer: item.answer ?? "",
          right: item.truth ?? "", hints: item.hints, wasSkipped: item.attempts == 0,
          score: min(item.score, 1_000), reason: item.reason))
      phase = .over
      stage.output = []
      nextQuestion()
    }
  }
}
