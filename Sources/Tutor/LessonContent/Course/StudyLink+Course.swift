import CourseFormat
import Messages
import Scoring

/// Decodes and presents a `StudyLink`, which points from a quiz question or an exam task to the
/// lesson step that teaches it. An `Entry` is the item's YAML.
extension StudyLink {
  /// The link in an entry's `study`, or else in its `lesson` and `step`; nil if it has none of them.
  ///
  /// - Parameter inherited: the lesson of the enclosing item or file.
  static func named(in entry: Entry, lesson inherited: String?) throws(LessonProblem) -> Self? {
    let explicit: String? = try entry["lesson"]?.identifier()
    let step: String? = try entry["step"]?.identifier()
    let lesson: String? = explicit ?? inherited
    if let study = entry["study"] {
      // `study: false` says that no step teaches the item.
      if study.value.bool == false {
        return lesson.map { StudyLink(lesson: $0, step: nil, isTaught: false) }
      }
      if study["step"] != nil {
        return try named(in: study.only("lesson", "step"), lesson: lesson)
      }
      try study.report("expected false, or a mapping with step and optionally lesson")
    }
    guard let lesson, explicit != nil || step != nil else { return nil }
    return StudyLink(lesson: lesson, step: step)
  }

  /// The titles of the lesson and the step, and the command that opens it there.
  package func advice(in course: Course?, _ language: Language) -> (title: String, command: String)
  {
    let item: CourseItem? = course?.items.first { $0.id == lesson }
    let title: String = item?.title[language] ?? lesson
    // A planned lesson has no steps to open, so suggest its quiz.
    guard let course, let item, item.isPresent else {
      return (title, "kubestep \(item == nil ? "learn" : "quiz") \(lesson)")
    }
    let texts = ([language] + Language.allCases).lazy.compactMap {
      try? LessonText(item.folder + "/\($0.rawValue).md", in: course.files)
    }
    guard !step.isEmpty, let found = texts.first(where: { _ in true })?.step(step) else {
      return (title, "kubestep learn \(lesson)")
    }
    return ("\(title) › \(found.title)", "kubestep learn \(lesson) --step \(step)")
  }
}
