import CourseFormat
import LessonContent
import Scoring

/// Coming back to a lesson: its recording is played again, and then the learner is told the place.
extension Walkthrough {
  /// Begins at the first step that is still open after what was done in another version of the lesson.
  ///
  /// That earns nothing here: only what is played again does.
  package mutating func goOn(after earlier: [ScoredItem]) {
    for item in earlier {
      if let place = lesson.index(of: item.id) { score.steps[place].take(earlier: item) }
    }
    let place = score.steps.firstIndex { $0.state == .open } ?? lesson.steps.count - 1
    if place > 0 { putBack(to: lesson.console(at: place, like: console)) }
    pieces = []
    enter(place, afterLine: false)
  }

  /// Shows the place once more; what has been answered is not asked again.
  package mutating func welcomeBack() {
    handover = nil
    switch phase {
    case .complete: sayComplete()
    case .over:
      let lesson = lesson
      let index = index
      let title = text?.title ?? ""
      page { $0.rule(lesson: lesson.id, step: index + 1, of: lesson.steps.count, title: title) }
      sayHowToContinue(
        Message(
          "(You finished this step. Press Enter to continue, or type `objective` to see it again.)",
          "（这一步你已经完成。按回车继续；`objective` 可再看一遍。）", role: .instruction))
    default: showOpening()
    }
  }
}
