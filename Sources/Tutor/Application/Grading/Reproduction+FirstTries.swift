import Console
import LessonContent
import Lessons
import Messages
import PracticeSessions
import Transcripts

extension Reproduction {
  /// - Parameter items: without the attempts that were not mistakes.
  func firstTries(_ items: [ScoredItem], in transcript: Transcript, lessons: [Lesson]) -> [FirstTry]
  {
    switch replay.session {
    case let lesson as Walkthrough:
      let moments = Moments(
        transcript, turns: transcript.turns, replayedItems: changedItems, lessons: lessons)
      return firstTries(
        of: lesson, items, wrongAnswers: transcript.firstWrongAnswers(in: moments.all))
    case let quiz as Quiz: return firstTries(of: quiz)
    case let exam as Exam: return firstTries(of: exam)
    default: return []
    }
  }

  private func firstTries(
    of lesson: Walkthrough, _ items: [ScoredItem], wrongAnswers: [String: FirstTry.Mistake]
  ) -> [FirstTry] {
    lesson.stepResults.compactMap { step in
      guard let item = items.first(where: { $0.id == step.id }),
        ![.earlier, .unchecked].contains(item.outcome)
      else { return nil }
      let isTried: Bool =
        step.kind == .task || step.kind == .question
        ? !item.isUntouched : item.answer != nil || !step.guesses.isEmpty
      guard isTried else { return nil }
      let isUnaided: Bool =
        item.outcome == .passed && item.attempts <= 1 && item.hints == 0 && !step.sawSolution
      let isRight: Bool =
        step.kind == .walk ? !step.guesses.values.contains(false) : isUnaided && !step.isSurprise
      return FirstTry(
        item: step.id, link: StudyLink(lesson: lesson.lesson.id, step: step.id), isRight: isRight,
        mistake: wrongAnswers[step.id] ?? failedGoals[step.id].map(FirstTry.Mistake.init(goal:)))
    }
  }

  private func firstTries(of quiz: Quiz) -> [FirstTry] {
    quiz.results.compactMap { result in
      guard let template = quiz.practice.question(result.id), result.item.outcome != .unchecked,
        let question = try? QuizQuestion(template, seed: quiz.seed)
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

  /// A task that was never opened says nothing about its topic.
  private func firstTries(of exam: Exam) -> [FirstTry] {
    zip(exam.tasks.indices, items).compactMap { place, item in
      guard item.attempts > 0, item.outcome != .unchecked else { return nil }
      let task: ExamTask = exam.tasks[place]
      let result: Exam.Result? = exam.results?[place]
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
  /// The first of the marks. Its wording can have each student's own names, so its index is the key.
  fileprivate func mistake(missing indexes: [Int]) -> FirstTry.Mistake? {
    guard let index = indexes.first(where: marks.indices.contains),
      let text = marks[index].words.firstParagraph
    else { return nil }
    return FirstTry.Mistake(key: String(index), text: text, isGoal: true)
  }
}

extension QuizQuestion {
  /// Each student sees the choices in another order, so their letters are replaced by their text.
  func wording(of answer: String) -> Text {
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
