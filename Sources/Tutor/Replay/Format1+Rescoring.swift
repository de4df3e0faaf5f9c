import LessonContent
import Scoring
import TranscriptFormat

extension Format1 {
  /// Rescores replayed items by the rules of 0.2.0, in which correct predictions earned points.
  package static func rescored(_ items: [ScoredItem], in lesson: Lesson) -> [ScoredItem] {
    zip(items, lesson.steps).map { item, step in
      guard step.kind == .predict else { return item }
      var item = item
      item.maximum = step.legacyPredictionPoints * 1_000
      guard item.outcome == .passed else { return item }
      if item.answer == item.truth { item.score = item.maximum } else { item.outcome = .failed }
      return item
    }
  }
}
