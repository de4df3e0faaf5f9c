import CourseFormat
import Tree

/// A defect that can be injected into an exam task's setup, with how to diagnose and repair it.
package struct Fault: Sendable {
  /// A real command, and a part of its output that reveals the cause.
  package struct Clue: Equatable, Sendable {
    package let command: String
    package let shows: String
  }

  package let id: String
  /// The command with which a learner notices that something is wrong.
  package let symptom: String
  /// The argument that a learner would give to `why`; nil if no object looks wrong by itself.
  package let object: String?
  /// Strings that must all appear in the cause and fix that `why` reports. `|` separates
  /// alternatives.
  package let field: [String]
  package let cause: Prose
  package let clues: [Clue]
  package let solution: [String]

  /// - Parameter task: supplies the default `symptom` and `object`.
  init(_ entry: Entry, of task: Entry) throws(LessonProblem) {
    try entry.only(
      "id", "vars", "replace", "with", "before", "symptom", "object", "field", "cause", "find",
      "solution", "others", "attempts", "lesson", "step", "study", "fails", "countsHeader", "waive")
    id = try entry.required("id").identifier()
    let isInherited: Bool = entry["symptom"] == nil && task["symptom"] != nil
    symptom = try (isInherited ? task : entry).required("symptom").string()
    let setsObject: Bool = entry.members.contains { $0.name == "object" }
    object = try (setsObject ? entry : task)["object"]?.string()
    let texts: Entry = try entry.required("field")
    field = try (texts.value.array == nil ? [texts] : texts.items).mapping {
      item throws(LessonProblem) in try item.word()
    }
    solution = try entry.required("solution").lines()
    cause = try Prose(entry.required("cause"))
    clues = try entry.required("find").list().mapping { item throws(LessonProblem) in
      try item.only("command", "shows")
      return Clue(
        command: try item.required("command").string(), shows: try item.required("shows").word())
    }
    if field.isEmpty || clues.isEmpty, !entry.isDamaged {
      try entry.report("field and find must not be empty")
    }
  }

  /// Applies a fault's `replace` and `with` to a task's `world` and `before`, and removes `faults`.
  static func task(_ task: Entry, with fault: Entry?) throws(LessonProblem) -> Entry {
    var value: Value = task.value
    if task["faults"] != nil { value["faults"] = nil }
    if let fault, fault["replace"] ?? fault["with"] != nil {
      let source: Entry = try fault.required("replace")
      let old: String = try source.word()
      let new: String = try fault.required("with").word()
      var count: Int = 0
      func edited(_ value: Value) -> Value {
        switch value {
        case .string(let text) where !old.isEmpty:
          count += text.ranges(of: old).count
          return .string(text.replacing(old, with: new))
        case .array(let items): return .array(items.map(edited))
        case .object(let fields): return .object(Fields(fields.map { ($0.key, edited($0.value)) }))
        default: return value
        }
      }
      for name in ["world", "before"] { value[name] = value[name].map(edited) }
      if count != 1 {
        try source.report("must occur once in the task's world and before, found \(count) times")
      }
    }
    return Entry(value: value, path: task.path, file: task.file)
  }
}
