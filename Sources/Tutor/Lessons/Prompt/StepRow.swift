import Console
import CourseFormat
import LessonContent
import Scoring

/// A step or a question in a web page's step bar. `line` is the input that goes to it, or empty if
/// the learner cannot go there. `part` is the heading of the lesson part that it begins, if any.
package typealias StepRow = (
  title: String, result: ScoredItem, isCurrent: Bool, line: String, part: String?
)

extension Walkthrough {
  package var outline: [StepRow] {
    items.enumerated().map { stepIndex, item in
      let isCurrent: Bool = stepIndex == index && phase != .complete
      let canGo: Bool = stepIndex <= furthestStepIndex && !isCurrent && console.shellPrompt == nil
      let line: String =
        stepIndex == visit?.savedLesson.index && !isComplete ? "return" : "visit \(stepIndex + 1)"
      let title: String = lesson.text(in: language).step(item.id)?.title ?? item.id
      return (
        title, item, isCurrent, canGo ? line : "", lesson.partHeading(at: stepIndex)?[language]
      )
    }
  }
}
