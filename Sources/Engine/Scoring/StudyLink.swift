import Tree

/// The step that teaches a task, a question or one of their points.
package struct StudyLink: Hashable, Sendable {
  package let lesson: String
  /// Empty for the lesson as a whole.
  package let step: String
  /// False for a point that belongs with the lesson, but that no step teaches.
  package let isTaught: Bool

  package init(lesson: String, step: String?, isTaught: Bool = true) {
    self.lesson = lesson
    self.step = step ?? ""
    self.isTaught = isTaught
  }

}

extension [StudyLink] {
  /// Each step once, in order.
  package var taught: [StudyLink] {
    var seen: Set<StudyLink> = []
    return filter { $0.isTaught && seen.insert($0).inserted }
  }

  /// The value of `study` in JSON.
  package var tree: Value {
    .array(taught.map { ["lesson": .string($0.lesson), "step": .string($0.step)] })
  }
}
