import LessonContent
import Scoring

/// The part of a course that a learner has worked through, which limits what practice asks.
package struct ReachedSteps: Sendable {
  package var steps: Set<StudyLink> = []
  /// The lessons whose last step the learner has reached.
  package var finished: Set<String> = []
  /// The lessons with any saved attempt.
  package var opened: Set<String> = []

  package init() {}

  /// True if the learner has done the linked step. A link without a step requires the whole lesson.
  package func contains(_ link: StudyLink) -> Bool {
    finished.contains(link.lesson) || steps.contains(link)
  }

  /// The question without the follow-ups that are taught later; nil if it is too early to ask it.
  package func part(of question: InterviewQuestion) -> InterviewQuestion? {
    guard let link = question.link else { return question }
    guard contains(link) else { return nil }
    let later: [Int] = question.followUps.indices.filter {
      !contains(question.followUps[$0].link ?? link)
    }
    let isEmptied: Bool = !later.isEmpty && later.count == question.followUps.count
    if isEmptied, !finished.contains(link.lesson) { return nil }
    return question.omitting(later.map(question.followUpID))
  }
}
