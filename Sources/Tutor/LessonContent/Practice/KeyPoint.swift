import CourseFormat
import Messages

/// A point that a good answer makes. In an interview, learners compare their answer with these.
package struct KeyPoint: Sendable {
  package let text: Prose

  /// A question file of 0.5.0 can also have `keywords`, which are ignored.
  init(_ entry: Entry) throws(LessonProblem) {
    var prose = entry.value
    if prose.object != nil { prose["keywords"] = nil }
    text = try Prose(Entry(value: prose, path: entry.path, file: entry.file))
  }
}

extension Prose {
  /// The words without styles, on one line.
  package func plainLine(in language: Language) -> String {
    self[language].map { $0.inlines.map(\.words).joined() }.joined(separator: " ")
  }
}
