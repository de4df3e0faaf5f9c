import CourseFormat

/// The topics that a course must teach, each with its fact, a source and the step that shows it (`coverage.yaml`).
package struct Coverage: Sendable {
  package struct Topic: Sendable {
    package let name: String
    package let lesson: String
    package let step: String
    package let line: Int?
  }

  package static let path: String = "coverage.yaml"

  package let topics: [Topic]

  package init(_ files: LessonFiles) throws(LessonProblem) {
    let root = try DataFile(Self.path, in: files).root.only("format", "topics")
    try root.checkFormat()
    topics = try root.required("topics").list().mapping { entry throws(LessonProblem) in
      try entry.only("topic", "fact", "source", "lesson", "step")
      for field in ["topic", "fact", "source"]
      where try entry.required(field).lines().joined().trimmed.isEmpty {
        throw entry.problem("\(field) must not be empty")
      }
      return Topic(
        name: try entry.required("topic").string(),
        lesson: try entry.required("lesson").identifier(),
        step: try entry.required("step").identifier(), line: entry.line)
    }
  }
}
