import Messages

/// A lesson's entry in `course.yaml`.
package struct CourseItem: Sendable {
  package let id: String
  package let folder: String
  package let title: Text
  /// False for a lesson that is listed but not available yet.
  package let isPresent: Bool
  /// True for a lesson of the short track that everyone should take first.
  package var isCore: Bool = false
  /// The heading that the course page lists it under, if it is not on the core track.
  package var group: Text?
  /// False if `kubestep check` could not read the lesson's ID and generated a placeholder.
  package var hasID: Bool = true

  package init(
    id: String, folder: String, title: Text, isPresent: Bool, isCore: Bool = false,
    group: Text? = nil, hasID: Bool = true
  ) {
    self.id = id
    self.folder = folder
    self.title = title
    self.isPresent = isPresent
    self.isCore = isCore
    self.group = group
    self.hasID = hasID
  }
}

extension CourseItem {
  package init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("id", "folder", "title", "present", "core", "group")
    id = try entry.required("id").identifier()
    folder = try entry.required("folder").identifier()
    title = try entry.required("title").bothLanguages()
    isPresent = try entry["present"]?.flag() ?? false
    isCore = try entry["core"]?.flag() ?? false
    group = try entry["group"]?.bothLanguages()
  }
}
