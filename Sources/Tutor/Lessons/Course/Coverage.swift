import Resources

/// The topics that a course must teach, each with its fact, a source and the step that shows it (`coverage.yaml`).
struct Coverage: Sendable {
  struct Topic: Sendable {
    let name: String
    let lesson: String
    let step: String
    let line: Int?
  }

  static let path: String = "coverage.yaml"

  let topics: [Topic]

  init(_ files: LessonFiles) throws(LessonProblem) {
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
