import CourseFormat
import Messages

/// A recommended sequence of lessons, such as the preparation for an exam.
package struct Track: Sendable {
  /// What the track prepares for. For `exam`, the exam has the same ID as the track.
  package enum Goal: String, Sendable, CaseIterable { case interview, exam }

  package let id: String
  package let title: Text
  /// The lessons that are available.
  package let lessons: [CourseItem]
  package var goal: Goal?
  /// The list of lessons in `course.yaml`; nil for the track of the core lessons.
  package var definition: Entry?

  package var isCore: Bool { definition == nil }
  /// The heading of the lessons that are not on the track.
  package var titleOfOthers: Text {
    isCore ? Text("Deeper lessons", "进阶课程") : Text("Other lessons", "其他课程")
  }
  package func has(_ lesson: String) -> Bool { lessons.contains { $0.id == lesson } }
  package var goalCommand: String { goal == .exam ? "exam --topic \(id)" : "interview" }

  static func list(_ list: Entry?, among items: [CourseItem]) throws(LessonProblem) -> [Track] {
    var ids: Set<String> = []
    return try (list?.list() ?? []).mapping { entry throws(LessonProblem) in
      let id: String = try entry.only("id", "title", "lessons", "goal").required("id").identifier()
      if !ids.insert(id).inserted { try entry.report("duplicate track \(id)") }
      var lessons: [CourseItem] = entry["lessons"] == nil ? items.filter(\.isCore) : []
      for name in try entry["lessons"]?.lines() ?? [] {
        let isNew: Bool = items.map(\.id).contains(name) && !lessons.map(\.id).contains(name)
        if !isNew { try entry["lessons"]?.report("unknown or repeated lesson \(name)") }
        lessons += items.filter { $0.id == name }
      }
      return Track(
        id: id, title: try entry.required("title").bothLanguages(),
        lessons: lessons.filter(\.isPresent), goal: try entry["goal"]?.choice(Goal.self),
        definition: entry["lessons"])
    }
  }
}
