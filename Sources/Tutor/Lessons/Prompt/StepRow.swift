import Console
import CourseFormat
import LessonContent
import Scoring

/// A step or a question in the step bar, with the line that goes to it, if there is one,
/// and the heading of the part that it begins.
package typealias StepRow = (
  title: String, result: ScoredItem, isCurrent: Bool, line: String, part: String?
)

extension Walkthrough {
  package var outline: [StepRow] {
    items.enumerated().map { place, item in
      let isCurrent: Bool = place == index && phase != .complete
      let canGo: Bool = place <= reached && !isCurrent && console.shellPrompt == nil
      let line: String = place == visit?.home.index && !isComplete ? "return" : "visit \(place + 1)"
      let title: String = lesson.text(in: language).step(item.id)?.title ?? item.id
      return (title, item, isCurrent, canGo ? line : "", lesson.partHeading(at: place)?[language])
    }
  }
}
