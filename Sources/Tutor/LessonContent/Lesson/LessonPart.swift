import CourseFormat
import Messages
import Tree

/// Consecutive steps of a lesson that fit one sitting.
package struct LessonPart: Sendable {
  package let title: Text
  /// The ID of its first step.
  package let start: String
  package let minutes: Int

  package var json: Value {
    [
      "title": ["en": .string(title.english), "zh-Hans": .string(title.chinese)],
      "minutes": .int(Int64(minutes)),
    ]
  }

  /// The parts in a `lesson.yaml`. A lesson that lists none is one part. `report` logs a problem
  /// and continues, or throws if the file has no log.
  static func list(in root: Entry) throws(LessonProblem) -> [LessonPart] {
    // `brief` is a scalar's text without quotes.
    let steps: [String] = root["steps"]?.items.map { $0["id"]?.value.brief ?? $0.path } ?? []
    guard let listed = root["parts"] else {
      let title: Text = try root.required("title").bothLanguages()
      let minutes: Int = try root.required("minutes").integer(in: 1...240)
      return [LessonPart(title: title, start: steps.first ?? "", minutes: minutes)]
    }
    try root["minutes"]?.report("use either minutes or parts, whose minutes are added up")
    // The steps at which the next part may start.
    var later: ArraySlice<String> = steps.prefix(1)
    let parts: [LessonPart] = try listed.list().mapping { entry throws(LessonProblem) in
      let start: Entry = try entry.only("title", "start", "minutes").required("start")
      let id: String = try start.identifier()
      if let index = later.firstIndex(of: id) {
        later = steps[(index + 1)...]
      } else if !steps.isEmpty {
        try start.report("expected the first step for the first part, and later steps in order")
      }
      return LessonPart(
        title: try entry.required("title").bothLanguages(), start: id,
        minutes: try entry.required("minutes").integer(in: 1...240))
    }
    if parts.isEmpty { try listed.report("expected at least one part") }
    return parts
  }
}

extension Lesson {
  package var minutes: Int { parts.reduce(0) { $0 + $1.minutes } }

  /// The index of the part that holds the step at an index.
  package func part(ofStep step: Int) -> Int {
    parts.lastIndex { (index(of: $0.start) ?? .max) <= step } ?? 0
  }

  /// The heading above the step at an index, if it begins one of several parts.
  package func partHeading(at step: Int) -> Text? {
    guard parts.count > 1, let index = parts.firstIndex(where: { $0.start == steps[step].id })
    else { return nil }
    let part: LessonPart = parts[index]
    return Text(
      "Part \(index + 1) of \(parts.count): \(part.title.english) (\(part.minutes) min)",
      "第 \(index + 1) 部分（共 \(parts.count) 部分）：\(part.title.chinese)（约 \(part.minutes) 分钟）")
  }
}
