import CourseFormat
import Scoring

/// Links to the lesson steps that teach a quiz question or an exam task, and each of its marks.
package struct StudyLinks: Sendable {
  /// The link of the item or of its fault.
  package private(set) var main: StudyLink
  /// The link of a second fault, if it differs.
  private var further: [StudyLink] = []
  /// Nil for a mark without a link of its own.
  package let marks: [(link: StudyLink?, isGuard: Bool)]
  private let lesson: String

  init(_ entry: Entry, lesson: String) throws(LessonProblem) {
    self.lesson = lesson
    main = try StudyLink.named(in: entry, lesson: lesson) ?? StudyLink(lesson: lesson, step: nil)
    marks = try (entry["marks"]?.items ?? []).mapping { mark throws(LessonProblem) in
      (try StudyLink.named(in: mark, lesson: lesson), mark["guard"]?.value.bool == true)
    }
  }

  /// The links of the task when it has these faults.
  package func with(faults: [Entry]) throws(LessonProblem) -> StudyLinks {
    let named: [StudyLink] = try faults.mapping { fault throws(LessonProblem) in
      try StudyLink.named(in: fault, lesson: lesson) ?? main
    }
    guard let link = named.first else { return self }
    var links: StudyLinks = self
    links.main = link
    links.further = named.filter { $0 != link }
    return links
  }

  /// The links of everything that earns points.
  package var all: [StudyLink] { missing(marks.indices.filter { !marks[$0].isGuard }) }

  /// The links to study after missing the marks at these indexes, or the main link if there are
  /// none. A guard contributes only if it has a link of its own.
  package func missing(_ indexes: [Int]) -> [StudyLink] {
    let links: [StudyLink] = indexes.filter { marks.indices.contains($0) }.compactMap { index in
      marks[index].isGuard ? marks[index].link : marks[index].link ?? main
    }
    return (links.isEmpty ? [main] : links) + further
  }
}
