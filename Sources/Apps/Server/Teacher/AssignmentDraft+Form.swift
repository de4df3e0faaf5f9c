import Assignments
import Grades
import Messages
import Tree

/// The fields of the teacher's form: `TeacherFields` in `types/teacher.d.ts`.
extension AssignmentDraft {
  private static let modes: [String] = ["lesson", "quiz", "exam"]
  private static let times: [String] = ["opens", "due", "closes", "solutions"]

  func fields(in language: Language) -> Value {
    let mode: String = Self.modes.first { value[$0]?.isNull == false } ?? ""
    let work: Value? = value[mode]
    let title: Value? = value["title"]
    let topics: Value? = work?["topics"]
    var fields: Value = [
      "mode": .string(mode), "count": Self.formText(work?[mode == "quiz" ? "count" : "tasks"]),
      "docs": value["docs"] == true ? "open" : "closed",
      "minutes": Self.formText(work?["minutes"]),
      "topics": .array((topics?.array ?? [topics].compactMap(\.self)).map(Self.formText)),
      "title": Self.formText(
        title?[language.rawValue] ?? title?["en"] ?? title?["zh-Hans"] ?? title),
    ]
    for name in ["id", "lesson", "pass", "attempts", "latePenalty"] + Self.times {
      fields[name] = Self.formText(value[name])
    }
    return fields
  }

  /// Applies the form's fields that differ from the file's, and returns a `name: value` line for
  /// each.
  mutating func apply(_ form: Value, in language: Language, zone: ClassTimeZone) -> [String] {
    let old: Value = fields(in: language)
    var new: Value = old
    var changes: [String: String] = [:]
    for (name, before) in (old.object ?? Fields()).map({ ($0.key, $0.value) }) {
      guard let submitted = form[name], submitted != before else { continue }
      var text: String = Self.formText(submitted).string?.inOneLine.trimmed ?? ""
      if Self.times.contains(name) {
        text =
          Deadline(text, isStart: name == "opens" || name == "solutions", zone: zone)?.text ?? text
      }
      let after: Value =
        name == "topics" ? .array((submitted.array ?? []).map(Self.formText)) : .string(text)
      if after != before {
        new[name] = after
        changes[name] = after.json(escapingHTML: false)
      }
    }
    let text = { (name: String) in new[name] == "" ? nil : new[name] }
    let number = { (name: String) in
      new[name]?.string.flatMap { Int64($0.narrowed) }.map(Value.int) ?? text(name)
    }
    if changes["id"] != nil { set("id", text("id")) }
    if changes["docs"] != nil { set("docs", .bool(new["docs"] == "open")) }
    if changes["title"] != nil {
      var title: Value? = value["title"]
      if title?.object != nil, text("title") != nil {
        title?[language.rawValue] = text("title")
      } else {
        title = text("title")
      }
      set("title", title)
    }
    let mode: String = new["mode"]?.string ?? ""
    if ["mode", "lesson", "topics", "count", "minutes"].contains(where: changes.keys.contains) {
      var work: Value = value[mode]?.object == nil ? .emptyObject : value[mode] ?? .null
      work["topics"] = new["topics"] == [] ? nil : new["topics"]
      work[mode == "quiz" ? "count" : "tasks"] = number("count")
      work["minutes"] = mode == "exam" ? number("minutes") : nil
      let definition: Value? = mode == "lesson" ? text("lesson") : work
      for name in Self.modes { set(name, name == mode ? definition : nil) }
    }
    for name in ["pass", "attempts", "latePenalty"] + Self.times where changes[name] != nil {
      set(name, Self.times.contains(name) ? text(name) : number(name))
    }
    return changes.map { "\($0): \($1)" }.sorted()
  }

  /// A scalar as the string that a form field shows; "" for any other value.
  static func formText(_ value: Value?) -> Value {
    switch value {
    case .string(let text)?, .decimal(let text)?: .string(text)
    case .int?, .bool?: .string(value?.json() ?? "")
    default: ""
    }
  }
}
