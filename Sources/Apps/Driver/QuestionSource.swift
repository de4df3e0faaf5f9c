import LessonContent
import Messages
import PracticeSessions

/// The pool of questions for a quiz or an interview when the learner names no topic.
package enum QuestionSource {
  case everything
  case firstLesson(String)
  case reached(ReachedSteps)

  package static let nothingReached = Text(
    "There are no questions yet about the steps that you have done. Work through more of a lesson first, or choose a lesson to be asked about.",
    "你学过的步骤还没有对应的题目。请先学习课程，或者指定一课来练习。")

  /// A learner with progress gets questions on the steps that they have done. Otherwise, the pool
  /// is the first lesson, or everything if at most one lesson has questions.
  ///
  /// - Parameter subjects: the lessons that have questions.
  init(_ reached: ReachedSteps, subjects: [String]) {
    let hasProgress: Bool = !reached.opened.isDisjoint(with: subjects)
    if !hasProgress, subjects.count < 2 {
      self = .everything
    } else if !hasProgress {
      self = .firstLesson(subjects[0])
    } else {
      self = .reached(reached)
    }
  }

  package func questions(of practice: Practice) -> Practice {
    switch self {
    case .everything: practice
    case .firstLesson(let id): practice.keepingQuestions { $0.lesson == id }
    case .reached(let steps): practice.keepingQuestions { $0.links.all.allSatisfy(steps.contains) }
    }
  }

  func questions(among all: [InterviewQuestion]) -> [InterviewQuestion] {
    switch self {
    case .everything: all
    case .firstLesson(let id): all.filter { ($0.lesson ?? id) == id }
    case .reached(let steps): all.compactMap(steps.part)
    }
  }

  /// For a terminal: where the questions come from, or why there are none.
  package func note(isEmpty: Bool) -> Text? {
    let note: Text
    switch self {
    case .everything: return nil
    case .firstLesson:
      note = Text(
        "You have not opened a lesson yet, so these questions are from the first one.",
        "你还没有打开过课程，所以从第一课出题。")
    case .reached where isEmpty: note = Self.nothingReached
    case .reached: note = Text("Questions are from the steps that you have done.", "题目来自你学过的步骤。")
    }
    return Text(
      note.english + " Add a lesson ID for that whole lesson, or --all for the whole course.",
      note.chinese + "加上课程 ID 可以练习整课，加上 --all 可以从全部课程出题。")
  }
}
