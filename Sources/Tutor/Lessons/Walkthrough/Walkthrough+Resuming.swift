import CourseFormat
import LessonContent
import Scoring

/// Resumes a lesson. The driver first replays the transcript, and the lesson then shows the learner
/// where they are.
extension Walkthrough {
  /// Starts at the first step that is still open, given results from another version of the lesson.
  ///
  /// Those results earn no points here. Only replayed inputs do.
  package mutating func resume(after earlier: [ScoredItem]) {
    for item in earlier {
      if let stepIndex = lesson.index(of: item.id) { score.steps[stepIndex].take(earlier: item) }
    }
    let stepIndex = score.steps.firstIndex { $0.state == .open } ?? lesson.steps.count - 1
    if stepIndex > 0 { restoreConsole(to: lesson.console(at: stepIndex, like: console)) }
    pendingSpans = []
    enter(stepIndex, afterLine: false)
  }

  /// Shows the current step again, without repeating a question that has been answered.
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
