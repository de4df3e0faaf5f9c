import Grades
import Messages
import Tree

/// The options of `kubestep autograder`, which are stored in the package.
package struct GradescopeSettings {
  static let fileName: String = "settings.json"

  package let points: Int?
  package let visibility: GradescopeResults.Visibility
  package let language: Language
  /// The path of the teacher's own course or lesson in the package; nil for the built-in course.
  var lessons: String?

  package init(
    points: Int?, visibility: GradescopeResults.Visibility, language: Language,
    lessons: String? = nil
  ) {
    self.points = points
    self.visibility = visibility
    self.language = language
    self.lessons = lessons
  }

  var tree: Value {
    var tree: Value = [
      "visibility": .string(visibility.rawValue), "lang": .string(language.rawValue),
    ]
    tree["points"] = points.map { .int(Int64($0)) }
    tree["lessons"] = lessons.map(Value.string)
    return tree
  }
}

extension GradescopeSettings {
  init(_ tree: Value) {
    self.init(
      points: tree["points"]?.int.map { Int(clamping: $0) },
      visibility: tree["visibility"]?.string.flatMap(GradescopeResults.Visibility.init)
        ?? .afterPublished,
      language: tree["lang"]?.string.flatMap(Language.init(rawValue:)) ?? .english,
      lessons: tree["lessons"]?.string)
  }
}
