import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat

extension Reproduction {
  /// How the student did on the first try of each step or question, for the table of topics to
  /// reteach.
  ///
  /// - Parameter items: the results, with attempts that were not mistakes left uncounted.
  func firstTries(_ items: [ScoredItem], in transcript: Transcript, lessons: [Lesson]) -> [FirstTry]
  {
    guard let lesson = replay.session.asLesson?.lessonPosition?.lesson else {
      return replay.session.firstTries(scoredAs: self.items)
    }
    let moments = Moments(
      transcript, turns: transcript.turns, replayedItems: changedItems, lessons: lessons)
    let wrongAnswers: [String: FirstTry.Mistake] = transcript.firstWrongAnswers(in: moments.all)
    return (replay.session.asLesson?.stepResults ?? []).compactMap { step in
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
        step.kind == .walk
        ? !step.guesses.values.contains(false) : isUnaided && !step.isWrongPrediction
      let answeredWrongly: Bool =
        step.isWrongPrediction || step.guesses.values.contains(false)
        || step.kind == .question && (item.attempts > 1 || item.outcome == .failed)
      let recorded: FirstTry.Mistake? =
        wrongAnswers[step.id] ?? failedGoals[step.id].map(FirstTry.Mistake.init(goal:))
      return FirstTry(
        item: step.id, link: StudyLink(lesson: lesson.id, step: step.id), isRight: isRight,
        mistake: recorded ?? (answeredWrongly ? .notRecorded : nil))
    }
  }
}
