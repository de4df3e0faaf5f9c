import Messages

/// A lesson as its course lists it.
package struct CourseItem: Sendable {
  package let id: String
  package let folder: String
  package let title: Text
  package let isPresent: Bool
  /// True for a lesson of the short track that everyone should take first.
  package var isCore: Bool = false
  /// The heading that the course page lists it under, if it is not on the core track.
  package var group: Text?
  /// False if `check` could not read the lesson's ID and made one up.
  package var hasID: Bool = true
}
