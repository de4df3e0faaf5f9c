import Tree

/// A link to the lesson step that teaches a task, a question or one of their key points.
package struct StudyLink: Hashable, Codable, Sendable {
  package let lesson: String
  /// Empty for the lesson as a whole.
  package let step: String
  /// False for a key point that belongs to the lesson's topic but is not taught in any step.
  package let isTaught: Bool

  package init(lesson: String, step: String?, isTaught: Bool = true) {
    self.lesson = lesson
    self.step = step ?? ""
    self.isTaught = isTaught
  }
}

extension [StudyLink] {
  /// The links to taught steps, in order and without duplicates.
  package var taught: [StudyLink] {
    var seen: Set<StudyLink> = []
    return filter { $0.isTaught && seen.insert($0).inserted }
  }

  /// The value of `study` in JSON.
  package var tree: Value {
    .array(taught.map { ["lesson": .string($0.lesson), "step": .string($0.step)] })
  }
}
