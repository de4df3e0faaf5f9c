import CourseFormat
import Resources

/// Decodes and validates the fields that several types of check share. An `Entry` is a YAML node of
/// a course file. `report` logs a problem if problems are being collected, and throws otherwise.
extension Entry {
  func fieldPath() throws(LessonProblem) -> String {
    let text = try string()
    if !text.hasPrefix("."), !text.hasPrefix("[") {
      try report("a path must start with a dot, as in .\(text)")
    }
    return text
  }

  func selector() throws(LessonProblem) -> String {
    let text = try string()
    do throws(SelectorError) { _ = try Selector(parsing: text) } catch {
      try report("invalid label selector: \(error.description)")
    }
    return text
  }

  func objectName() throws(LessonProblem) -> String {
    let text = try string()
    if text.split(separator: "/").count != 2 {
      try report("expected KIND/NAME or NAMESPACE:KIND/NAME")
    }
    return text
  }

  func asksUnchanged() throws(LessonProblem) -> Bool {
    guard let flag = self["unchanged"] else { return false }
    guard try flag.flag() else { throw flag.problem("must be true; use not for the opposite") }
    return true
  }
}

extension ObjectSelection {
  /// - Parameter namespace: the namespace if the entry names none.
  init(kind: String, _ entry: Entry, namespace: String = "default") throws(LessonProblem) {
    self.init(
      kind: kind, namespace: try entry["namespace"]?.string() ?? namespace,
      selector: try entry["selector"]?.selector() ?? "")
  }
}
